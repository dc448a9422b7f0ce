package org.quorate.ha;

/** Names the target state of a service: {@code state} in {@code ha/resources.cfg}. */
public enum RequestedState {
    /** The service should run, on any node. */
    STARTED,
    /** The service should not run, and is stopped if it does. */
    STOPPED,
    /** Like {@link #STOPPED}, and also clears the record of failures. */
    DISABLED,
    /** HA leaves the service in its current state. */
    IGNORED
}
