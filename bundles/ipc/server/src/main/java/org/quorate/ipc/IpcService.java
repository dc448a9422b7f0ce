package org.quorate.ipc;

/** What a socket serves. Called on the threads of several connections at once. */
public interface IpcService {
    /** Returns whether a client may connect. If the node does not run as root, its own user always may. */
    boolean admits(Credentials client);

    /** Returns false while clients must try again later. */
    default boolean isReady() {
        return true;
    }

    /** Begins to serve an admitted client. */
    IpcSession open(IpcClient client);
}
