package org.quorate.spi.ha;

/** How it is with a resource after a call. */
public sealed interface ResourceAnswer {
    /** It runs here. */
    record Running() implements ResourceAnswer {}

    /** Nothing of it runs here. */
    record Stopped() implements ResourceAnswer {}

    /** It is not as it was to be, or nobody knows. The reason is for people. */
    record Failed(String reason, Remedy remedy) implements ResourceAnswer {}

    /** Where another attempt to start it makes sense. */
    enum Remedy {
        /** Here, too. */
        HERE,
        /** On other nodes only: something is missing on this one. */
        ELSEWHERE,
        /** Nowhere until somebody changes its configuration. */
        NOWHERE
    }
}
