package org.quorate.ipc;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.threads.Supervised;

/** Listens on one socket, and decides which clients are served. */
public final class IpcServer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(IpcServer.class.getName());

    /** Clients that wait for their refusal. Further ones are closed without it. */
    private static final int MAX_REFUSALS = 16;

    private static final int RETRY_MILLIS = 1000;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The resources of a server.
     *
     * @param directory where the rings are created
     * @param connections the maximum; a quarter of them is reserved for root
     * @param backlogBytes the maximum size of one client's unread events
     * @param firstCall how long after connecting a client can make its first call, although the server closes
     */
    record Limits(Path directory, int connections, long backlogBytes, Duration firstCall) {
        static final Limits DEFAULT =
                new Limits(Path.of("/dev/shm"), 256, Runtime.getRuntime().maxMemory() / 8, Duration.ofSeconds(1));
    }

    private record Running(Thread thread, int pid, boolean refused, long acceptedNanos) {}

    private final String name;
    private final IpcService service;
    private final Limits limits;
    private final Warnings warnings;
    private final UnixSocket socket;
    private final Poller poller;
    private final Thread acceptor;
    private final Map<Connection, Running> connections = new ConcurrentHashMap<>();
    private volatile boolean closed;

    private IpcServer(String name, IpcService service, Limits limits, UnixSocket socket) throws IOException {
        this.name = name;
        this.service = service;
        this.limits = limits;
        this.warnings = new Warnings(name);
        this.socket = socket;
        this.poller = new Poller();
        this.acceptor = Thread.ofPlatform()
                .name("quorate-ipc-" + name)
                .daemon()
                .unstarted(Supervised.restarting(this::acceptAll));
    }

    /** Starts to serve a socket. If that is not possible, logs the reason and returns empty. */
    public static Optional<IpcServer> start(String name, IpcService service) {
        return start(name, service, OptionalInt.empty());
    }

    /**
     * Starts to serve a socket. If that is not possible, logs the reason and returns empty.
     *
     * @param listening the descriptor of a socket that already listens, and stays open; its waiting clients are served too
     */
    public static Optional<IpcServer> start(String name, IpcService service, OptionalInt listening) {
        try {
            var server = start(name, service, Limits.DEFAULT, listening);
            LOG.log(Level.INFO, "ipc {0}: listening", name);
            return Optional.of(server);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "ipc {0}: the node runs without this service: {1}", name, e.getMessage());
            return Optional.empty();
        }
    }

    static IpcServer start(String name, IpcService service, Limits limits) throws IOException {
        return start(name, service, limits, OptionalInt.empty());
    }

    static IpcServer start(String name, IpcService service, Limits limits, OptionalInt listening) throws IOException {
        SharedWords.checkPlatform();
        var socket = listening.isPresent() ? UnixSocket.duplicate(listening.getAsInt()) : UnixSocket.create();
        try {
            if (listening.isEmpty()) {
                socket.listen(name);
            }
            RingDirectory.removeStale(limits.directory());
            var server = new IpcServer(name, service, limits, socket);
            server.acceptor.start();
            return server;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private void acceptAll() {
        while (!closed) {
            try {
                if (poller.await(socket, Poller.READABLE, Poller.NO_TIMEOUT)) {
                    var client = socket.accept();
                    if (client.isPresent()) {
                        dispatch(client.get());
                    }
                }
            } catch (IOException e) {
                warnings.accept("cannot accept a connection (" + e.getMessage() + "); check the limit of open files");
                poller.await(socket, Poller.NOTHING, RETRY_MILLIS);
            }
        }
    }

    private void dispatch(UnixSocket client) throws IOException {
        boolean started = false;
        try {
            var credentials = client.peer();
            int errno = refusal(credentials);
            if (errno != 0 && count(true) >= MAX_REFUSALS) {
                return;
            }
            var connection = new Connection(client, credentials, limits, warnings);
            var thread = Thread.ofPlatform()
                    .name("quorate-ipc-" + name + "-" + credentials.pid())
                    .daemon()
                    .unstarted(Supervised.logged(() -> {
                        try {
                            connection.run(service, errno);
                        } finally {
                            connections.remove(connection);
                        }
                    }));
            connections.put(connection, new Running(thread, credentials.pid(), errno != 0, System.nanoTime()));
            thread.start();
            started = true;
        } finally {
            if (!started) {
                client.close();
            }
        }
    }

    /** Returns the errno for the client, or 0 if it is served. */
    private int refusal(Credentials client) {
        boolean own = client.uid() == SystemAccounts.ownUser();
        if (!(own && client.uid() != 0) && !service.admits(client)) {
            warnings.accept("refused " + client + ": this user and group are not admitted");
            return IpcCall.EACCES;
        }
        if (!own && client.uid() != 0 && SystemAccounts.ownUser() != 0) {
            warnings.accept("refused " + client + ": run the node as root to serve other users");
            return IpcCall.EACCES;
        }
        int maximum = own || client.uid() == 0 ? limits.connections() : limits.connections() * 3 / 4;
        if (count(false) >= maximum) {
            warnings.accept("refused " + client + ": the limit of " + maximum + " connections is reached");
            return IpcCall.EAGAIN;
        }
        return service.isReady() ? 0 : IpcCall.EAGAIN;
    }

    /** Returns a message that names the connected clients, or empty if there are none. */
    public Optional<String> usage() {
        var pids = connections.values().stream()
                .filter(running -> !running.refused())
                .map(Running::pid)
                .distinct()
                .sorted()
                .map(String::valueOf)
                .toList();
        return pids.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the socket " + name + " has clients (PID " + String.join(", ", pids) + "); stop them first");
    }

    private long count(boolean refused) {
        return connections.values().stream()
                .filter(running -> running.refused() == refused)
                .count();
    }

    /** Disconnects all clients and releases the socket. Waits a few seconds at most. */
    @Override
    public void close() {
        closed = true;
        poller.wake();
        long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
        try (poller;
                socket) {
            acceptor.join(STOP_TIMEOUT);
            // Proxmox VE repeats a failed call only once, so the first call of a new connection must not fail.
            connections.keySet().forEach(Connection::stopAfterFirstReply);
            for (var running : connections.values()) {
                running.thread().join(limits.firstCall().minusNanos(System.nanoTime() - running.acceptedNanos()));
            }
            connections.keySet().forEach(Connection::stop);
            for (var running : connections.values()) {
                running.thread().join(Duration.ofNanos(deadline - System.nanoTime()));
            }
        } catch (InterruptedException _) {
            connections.keySet().forEach(Connection::stop);
            Thread.currentThread().interrupt();
        }
    }
}
