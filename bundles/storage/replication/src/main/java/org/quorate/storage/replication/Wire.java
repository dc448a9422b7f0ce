package org.quorate.storage.replication;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import org.quorate.peer.PeerConnection;

/**
 * The connection of one run. The source sends requests, each beginning with a byte. The target replies to all but {@link #BLOCK}, beginning
 * with the text of an error, which is empty on success. It may send an error early, and then discards the remaining requests.
 */
final class Wire implements Closeable {
    static final String SERVICE = "replication/1";

    /** First request: the guest, and the ID, format and size of each volume. Returns the mark of each replica. */
    static final int BEGIN = 1;

    /** First and only request: the guest whose replicas to delete. */
    static final int REMOVE = 2;

    /** A volume, an offset and a length of at most {@link #WINDOW_BYTES}. Returns the digest of each block. */
    static final int DIGESTS = 3;

    static final int BLOCK = 4;

    /** Asks whether the blocks so far were stored. */
    static final int CHECK = 5;

    /** The new mark of each volume. Returns when the replicas are updated. */
    static final int COMMIT = 6;

    static final int WINDOW_BYTES = 4 << 20;

    final DataInputStream in;
    final DataOutputStream out;
    private final PeerConnection connection;

    Wire(PeerConnection connection, Duration timeout) throws IOException {
        this.connection = connection;
        connection.timeout(timeout);
        in = new DataInputStream(new BufferedInputStream(connection.input()));
        out = new DataOutputStream(new BufferedOutputStream(connection.output(), 2 * Block.BYTES));
    }

    void timeout(Duration timeout) throws IOException {
        connection.timeout(timeout);
    }

    /** Sends the buffered requests, and reads the beginning of the reply. */
    void awaitReply() throws IOException {
        out.flush();
        var error = in.readUTF();
        if (!error.isEmpty()) {
            throw new IOException("node " + connection.node() + ": " + error);
        }
    }

    void reply(List<String> values) throws IOException {
        out.writeUTF("");
        for (var value : values) {
            out.writeUTF(value);
        }
        out.flush();
    }

    void refuse(Exception failure) throws IOException {
        out.writeUTF(Failures.text(failure));
        out.flush();
        in.transferTo(OutputStream.nullOutputStream());
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
