package org.quorate.peers;

import java.io.Closeable;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import org.quorate.access.NodeCertificates;
import org.quorate.config.KnownNodes;
import org.quorate.containment.PluginOrigin;
import org.quorate.inventory.ClusterNode;
import org.quorate.peer.PeerService;
import org.quorate.peers.Message.Offer;
import org.quorate.peers.Message.Refusal;
import org.quorate.peers.Message.Request;
import org.quorate.threads.Supervised;

/** Accepts the connections that other nodes request, and passes each to its service. Thread safe. */
final class Responder {
    private static final System.Logger LOG = System.getLogger(Responder.class.getName());

    /** Sends a message through the ring. */
    interface Sender {
        void send(Message message) throws IOException, InterruptedException;
    }

    private final Map<String, PeerService> services = new ConcurrentHashMap<>();

    /** The open sockets, each with the service that uses it. */
    private final Map<Closeable, PeerService> sockets = new ConcurrentHashMap<>();

    private final KnownNodes nodes;
    private final NodeCertificates certificates;
    private final ScheduledExecutorService timer;
    private final Sender ring;
    private final PluginSessions plugins;

    Responder(KnownNodes nodes, NodeCertificates certificates, ScheduledExecutorService timer, Sender ring) {
        this.nodes = nodes;
        this.certificates = certificates;
        this.timer = timer;
        this.ring = ring;
        plugins = new PluginSessions(timer);
    }

    void add(String name, PeerService service) {
        services.put(name, service);
    }

    /** Forgets a service and closes its connections. */
    void remove(String name, PeerService service) {
        services.remove(name, service);
        sockets.forEach((socket, user) -> {
            if (user.equals(service)) {
                try {
                    socket.close();
                } catch (IOException _) {
                    // The descriptor is released in any case.
                }
            }
        });
    }

    void close() {
        services.forEach(this::remove);
    }

    void abandoned(String id) {
        plugins.abandoned(id);
    }

    /** Answers a request on a new thread. */
    void requested(Request request, ClusterNode caller) {
        Thread.ofPlatform().daemon().name("quorate-peer-" + caller.name()).start(Supervised.logged(() -> {
            try {
                respond(request, caller);
            } catch (IOException | GeneralSecurityException e) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "connection from node {0} to {1} ended: {2}",
                        caller.name(),
                        request.service(),
                        e.getMessage());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    private void respond(Request request, ClusterNode caller)
            throws IOException, GeneralSecurityException, InterruptedException {
        var service = services.get(request.service());
        boolean offered = false;
        try {
            if (service == null) {
                throw new IOException("it does not provide " + request.service()
                        + "; check that it runs the same release and that its bundles are active");
            }
            var origin = PluginOrigin.of(service);
            plugins.admit(origin);
            var own = Credentials.of(certificates);
            var address = Addresses.select(nodes, request.network());
            try (var server = Handshake.listen(address);
                    var _ = track(server, request, service)) {
                ring.send(new Offer(
                        caller.nodeId(),
                        request.id(),
                        Routes.text(address),
                        server.getLocalPort(),
                        own.fingerprint(),
                        origin.builtIn() ? "" : origin.toString()));
                offered = true;
                try (var tcp = Handshake.accept(server, request.id());
                        var _ = track(tcp, request, service)) {
                    release(server);
                    var connection = new Connection(
                            caller.name(), tcp, Handshake.answer(tcp, request, own), timer, Optional.empty());
                    if (origin.builtIn()) {
                        service.serve(connection);
                    } else {
                        plugins.serve(service, request, connection, tcp);
                    }
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            if (!offered) {
                ring.send(new Refusal(caller.nodeId(), request.id(), String.valueOf(e.getMessage())));
            }
            throw e;
        }
    }

    /** Frees the port while the connection lasts. */
    private static void release(Closeable server) throws IOException {
        server.close();
    }

    private Closeable track(Closeable socket, Request request, PeerService service) throws IOException {
        sockets.put(socket, service);
        if (!service.equals(services.get(request.service()))) {
            sockets.remove(socket);
            throw new IOException("its service " + request.service() + " has stopped");
        }
        return () -> sockets.remove(socket);
    }
}
