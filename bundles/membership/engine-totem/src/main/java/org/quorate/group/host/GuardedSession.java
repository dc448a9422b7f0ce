package org.quorate.group.host;

import java.io.IOException;
import org.quorate.spi.transport.TransportSession;

/** Wraps the session of a plugin. The first fault ends it. */
interface GuardedSession extends TransportSession {
    /** Opens the plugin's session, and leaves nothing open on failure. */
    void open() throws IOException;

    boolean hasFailed();

    /** Returns whether a thread of this session still exists. */
    boolean isAlive();
}
