package org.quorate.ha;

/** What somebody wants of a service: {@code state} in {@code ha/resources.cfg}. */
public enum RequestedState {
    /** It is to run, on whatever node. */
    STARTED,
    /** It is not to run, and is stopped where it does. */
    STOPPED,
    /** As {@link #STOPPED}. Also forgets that the service failed. */
    DISABLED,
    /** It is left as it is. */
    IGNORED
}
