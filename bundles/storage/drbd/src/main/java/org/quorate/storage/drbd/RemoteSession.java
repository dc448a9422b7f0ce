package org.quorate.storage.drbd;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import org.quorate.peer.PeerConnection;
import org.quorate.storage.drbd.core.Copy;
import org.quorate.storage.drbd.core.Inspection;
import org.quorate.storage.drbd.core.Step;

/**
 * A session on another node, and the code that serves it there. The caller sends the resource's name, and then requests that begin with a
 * byte. Each reply begins with the text of an error, which is empty on success.
 */
final class RemoteSession implements Session {
    static final String SERVICE = "drbd/1";

    private static final System.Logger LOG = System.getLogger(RemoteSession.class.getName());
    private static final int STATE = 1;
    private static final int INSPECT = 2;
    private static final int RUN = 3;

    /** Covers the programs of one request, and the wait for those on the other node. */
    private static final Duration TIMEOUT = DrbdTools.TIMEOUT.multipliedBy(5);

    private final PeerConnection connection;
    private final DataInputStream in;
    private final DataOutputStream out;

    private RemoteSession(PeerConnection connection) {
        this.connection = connection;
        in = new DataInputStream(new BufferedInputStream(connection.input()));
        out = new DataOutputStream(new BufferedOutputStream(connection.output()));
    }

    /** Opens a session, which owns the connection. */
    static Session open(PeerConnection connection, String resource) throws IOException {
        var session = new RemoteSession(connection);
        try {
            connection.timeout(TIMEOUT);
            session.out.writeUTF(resource);
            session.awaitReply();
            return session;
        } catch (IOException e) {
            session.close();
            throw e;
        }
    }

    @Override
    public Copy state() throws IOException {
        out.write(STATE);
        awaitReply();
        return Codec.readCopy(in);
    }

    @Override
    public Inspection inspect() throws IOException {
        out.write(INSPECT);
        awaitReply();
        return Codec.readInspection(in);
    }

    @Override
    public void run(Step step) throws IOException {
        out.write(RUN);
        out.writeUTF(step.action().name());
        out.writeUTF(step.target());
        awaitReply();
    }

    private void awaitReply() throws IOException {
        String error;
        try {
            out.flush();
            error = in.readUTF();
        } catch (IOException e) {
            close(); // a late reply must not be taken for that of the next request
            throw new IOException("lost the connection to node " + connection.node() + " (" + e + ")", e);
        }
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "drbd: cannot close a connection", e);
        }
    }

    /** Serves a session until the caller closes it. */
    static void serve(PeerConnection connection, String self, Opener local) throws IOException, InterruptedException {
        connection.timeout(TIMEOUT);
        var wire = new RemoteSession(connection);
        Session session;
        try {
            session = local.open(self, wire.in.readUTF());
        } catch (IOException e) {
            wire.out.writeUTF(String.valueOf(e.getMessage()));
            wire.out.flush();
            return;
        }
        try (session) {
            wire.out.writeUTF("");
            wire.out.flush();
            for (int request = wire.in.read(); request >= 0; request = wire.in.read()) {
                try {
                    wire.reply(request, self, session);
                } catch (IOException | IllegalArgumentException e) {
                    wire.out.writeUTF(String.valueOf(e.getMessage()));
                }
                wire.out.flush();
            }
        }
    }

    private void reply(int request, String self, Session session) throws IOException, InterruptedException {
        switch (request) {
            case STATE -> {
                var copy = session.state();
                out.writeUTF("");
                Codec.writeCopy(out, copy);
            }
            case INSPECT -> {
                var inspection = session.inspect();
                out.writeUTF("");
                Codec.writeInspection(out, inspection);
            }
            case RUN -> {
                var action = in.readUTF();
                var target = in.readUTF();
                var step = new Step(self, Step.Action.valueOf(action), target);
                LOG.log(System.Logger.Level.INFO, "drbd: node {0} requested {1}", connection.node(), step);
                session.run(step);
                out.writeUTF("");
            }
            default -> throw new IOException("unknown request " + request);
        }
    }
}
