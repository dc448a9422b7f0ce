package org.quorate.provisioning;

/** Receives reports on the calling thread while a request is executed. */
public interface Progress {
    /** Reports a problem that does not stop the request. */
    void warning(String message);

    /** Reports the start of a step that can take some seconds. Ignored by default. */
    default void step(String description) {}
}
