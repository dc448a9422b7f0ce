package org.quorate.support;

import java.io.IOException;
import java.nio.channels.ByteChannel;

/** The context of an operation that was called over HTTPS. */
public interface Upgradable {
    /** Returns whether the client asks for a WebSocket. */
    boolean wantsWebSocket();

    /** Opens the WebSocket, which replaces the operation's result. The operation must pass the channel to another thread, and return. */
    ByteChannel upgrade() throws IOException;
}
