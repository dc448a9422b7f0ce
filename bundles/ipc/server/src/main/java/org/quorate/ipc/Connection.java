package org.quorate.ipc;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One client, from its handshake to the removal of its rings. Runs on a thread of its own, so a client can only delay itself. */
final class Connection implements IpcClient {
    private final UnixSocket socket;
    private final Credentials credentials;
    private final IpcServer.Limits limits;
    private final Consumer<String> warnings;
    private final Poller poller;
    private final EventBacklog backlog;
    private volatile boolean stopped;
    private volatile boolean draining;
    private boolean replied;
    private volatile @Nullable String reason;
    private @Nullable Exchange exchange;

    Connection(UnixSocket socket, Credentials credentials, IpcServer.Limits limits, Consumer<String> warnings)
            throws IOException {
        this.socket = socket;
        this.credentials = credentials;
        this.limits = limits;
        this.warnings = warnings;
        this.poller = new Poller();
        this.backlog = new EventBacklog(limits.backlogBytes());
    }

    /** Serves the client, or refuses it if the errno is not 0. */
    void run(IpcService service, int errno) {
        try (socket;
                poller) {
            var handshake = new Handshake(socket, poller, () -> stopped);
            handshake.receive();
            if (errno == 0) {
                serve(service, handshake);
            } else {
                handshake.refuse(errno);
            }
        } catch (EOFException | InterruptedException _) {
            // the client has exited, or the server is closing
        } catch (IOException | UncheckedIOException e) {
            disconnect(String.valueOf(e.getMessage()));
        } finally {
            backlog.close();
        }
        if (reason != null) {
            warnings.accept("disconnected " + credentials + ": " + reason);
        }
    }

    private void serve(IpcService service, Handshake handshake) throws IOException, InterruptedException {
        boolean accepted = false;
        try (var arena = Arena.ofConfined();
                var directory = new RingDirectory(limits.directory(), credentials)) {
            var established = new Exchange(socket, directory, backlog, arena);
            exchange = established;
            directory.publish();
            var session = service.open(this);
            try {
                accepted = true;
                handshake.accept(established.rings());
                established.run(session, poller, () -> stopped || (draining && replied));
            } finally {
                session.close();
            }
        } catch (IOException e) {
            if (accepted) {
                throw e;
            }
            warn("cannot create its rings in " + limits.directory() + " (" + e.getMessage()
                    + "); check the free space there");
            handshake.refuse(IpcCall.ENOMEM);
        }
    }

    /** Ends the connection as soon as it has sent one reply. Can be called from any thread. */
    void stopAfterFirstReply() {
        draining = true;
        poller.wake();
    }

    /** Ends the connection, from any thread. */
    void stop() {
        stopped = true;
        poller.wake();
    }

    @Override
    public Credentials credentials() {
        return credentials;
    }

    @Override
    public void reply(ByteBuffer message) {
        assert message.capacity() <= Messages.MAX_BYTES;
        try {
            Objects.requireNonNull(exchange).reply(message);
            replied = true;
            if (draining) {
                poller.wake();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @Override
    public void queue(ByteBuffer event) {
        assert event.capacity() <= Messages.MAX_BYTES;
        if (!stopped && !backlog.add(event)) {
            disconnect("it does not read its events fast enough");
        }
    }

    @Override
    public void flush() {
        poller.wake();
    }

    @Override
    public void disconnect(String why) {
        if (!stopped) {
            reason = why;
            stop();
        }
    }

    @Override
    public void warn(String problem) {
        warnings.accept(credentials + ": " + problem);
    }
}
