package org.quorate.ha;

/** Where a service stands, in the words of Proxmox VE's {@code ha-manager}. */
public enum ServiceState {
    /** Its node is to start it. */
    REQUEST_START,
    /** It runs. */
    STARTED,
    /** Its node is to stop it. */
    REQUEST_STOP,
    /** It runs nowhere. */
    STOPPED,
    /** It is stopped, to be started on another node. */
    RELOCATE,
    /** Its node is out of reach, and has to be fenced before it may run elsewhere. */
    FENCE,
    /** It runs nowhere, and there is no node for it yet. */
    RECOVERY,
    /** Its node's process is being restarted; it goes on there meanwhile. */
    FREEZE,
    /** It failed as often as it may. Nothing is done until its requested state is {@code disabled} or {@code stopped}. */
    ERROR,
    /** Nobody looks after it. */
    IGNORED
}
