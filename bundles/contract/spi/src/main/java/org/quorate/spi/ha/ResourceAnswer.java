package org.quorate.spi.ha;

/** Reports the state of a resource after an operation. */
public sealed interface ResourceAnswer {
    /** Indicates that the resource is running on this node. */
    record Running() implements ResourceAnswer {}

    /** Indicates that no part of the resource is running on this node. */
    record Stopped() implements ResourceAnswer {}

    /**
     * Indicates that the resource is not in the intended state, or that its state is unknown. The reason is text for
     * the operator.
     */
    record Failed(String reason, Remedy remedy) implements ResourceAnswer {}

    /** Indicates where another start attempt can succeed. */
    enum Remedy {
        /** On any node, including this one. */
        HERE,
        /** Only on other nodes, because this node lacks a prerequisite. */
        ELSEWHERE,
        /** On no node until the configuration of the resource changes. */
        NOWHERE
    }
}
