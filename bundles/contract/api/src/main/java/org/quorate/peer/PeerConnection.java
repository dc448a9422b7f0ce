package org.quorate.peer;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** A byte stream to another node. One thread may read while another writes. {@link #close} aborts both, from any thread. */
@ProviderType
public interface PeerConnection extends Closeable {
    /** Returns the authenticated name of the other node. */
    String node();

    /** Returns this node's address on the connection. */
    InetAddress localAddress();

    /** Returns the other node's address on the connection. */
    InetAddress remoteAddress();

    /** Returns a line for the task log if this node opened the connection over a link of the ring, which bulk traffic can delay. */
    default Optional<String> ringLinkNotice() {
        return Optional.empty();
    }

    /** Returns the unbuffered stream from the other node. */
    InputStream input();

    /** Returns the unbuffered stream to the other node. */
    OutputStream output();

    /**
     * Sets how long one read or write may block before it fails with a {@link java.net.SocketTimeoutException}, which closes the
     * connection after a write. The default is 60 seconds; zero means no limit.
     */
    void timeout(Duration timeout) throws IOException;
}
