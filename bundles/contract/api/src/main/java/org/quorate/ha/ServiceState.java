package org.quorate.ha;

/** Names the current state of a service, in the terms of Proxmox VE's {@code ha-manager}. */
public enum ServiceState {
    /** The assigned node has been asked to start the service. */
    REQUEST_START,
    /** The service is running. */
    STARTED,
    /** The assigned node has been asked to stop the service. */
    REQUEST_STOP,
    /** The service is not running on any node. */
    STOPPED,
    /** The service is being stopped in order to start on another node. */
    RELOCATE,
    /** The node of the service is unreachable and must be fenced before the service can run elsewhere. */
    FENCE,
    /** The service is not running and is waiting for an eligible node. */
    RECOVERY,
    /** The node process is restarting; the service keeps running on that machine. */
    FREEZE,
    /**
     * The service reached its failure limit. HA takes no action until the requested state is {@code disabled} or
     * {@code stopped}.
     */
    ERROR,
    /** HA does not manage the service. */
    IGNORED
}
