package org.quorate.peers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.access.NodeCertificates;
import org.quorate.config.KnownNodes;
import org.quorate.group.GroupException;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroups;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.peer.PeerConnection;
import org.quorate.peer.PeerService;
import org.quorate.peer.Peers;
import org.quorate.peers.Message.Abandoned;
import org.quorate.peers.Message.Offer;
import org.quorate.peers.Message.Refusal;
import org.quorate.peers.Message.Request;
import org.quorate.support.group.GroupClient;
import org.quorate.support.group.Requests;
import org.quorate.threads.Supervised;

/**
 * Sets up connections through a process group. The ring authenticates the sender of each message, and so the certificate that the message announces.
 */
@Component(immediate = true, service = Peers.class)
public final class RingPeers extends GroupClient implements Peers {
    private static final System.Logger LOG = System.getLogger(RingPeers.class.getName());
    private static final String GROUP = "quorate.peers";

    /** The connect timeout while another address remains to be tried. It covers two lost packets. */
    private static final Duration FALLBACK_TIMEOUT = Duration.ofSeconds(5);

    /** An attempt has failed, but another address may work. The message continues "cannot connect to node NAME". */
    private static final class UnusableAddressException extends Exception {
        private static final long serialVersionUID = 1L;

        UnusableAddressException(String message) {
            super(message);
        }
    }

    private final Requests<String, Message> calls = newRequests();
    private final ScheduledThreadPoolExecutor timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-peer-timeouts").factory());
    private final NodeDirectory nodes;
    private final KnownNodes known;
    private final NodeCertificates certificates;
    private final Responder responder;

    /** Joins the group. */
    @Activate
    public RingPeers(
            @Reference ProcessGroups groups,
            @Reference NodeDirectory nodes,
            @Reference KnownNodes known,
            @Reference NodeCertificates certificates) {
        super(groups, GROUP);
        this.known = known;
        this.nodes = nodes;
        this.certificates = certificates;
        timer.setRemoveOnCancelPolicy(true);
        responder = new Responder(known, certificates, timer, this::send);
        join();
    }

    @Deactivate
    @Override
    public void close() {
        super.close();
        responder.close();
        timer.shutdownNow();
    }

    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            target = "(" + PeerService.NAME + "=*)")
    void addService(PeerService service, Map<String, Object> properties) {
        responder.add(String.valueOf(properties.get(PeerService.NAME)), service);
    }

    void removeService(PeerService service, Map<String, Object> properties) {
        responder.remove(String.valueOf(properties.get(PeerService.NAME)), service);
    }

    @Override
    public PeerConnection connect(String node, String service, boolean encrypted, Optional<String> network)
            throws IOException, InterruptedException {
        var failures = new ArrayList<String>();
        try {
            var target = member(node);
            var routes = routes(target);
            var networks = network.map(List::of).orElseGet(routes::networks);
            var own = Credentials.of(certificates);
            for (var candidate : networks) {
                var request = new Request(
                        target.nodeId(),
                        UUID.randomUUID().toString(),
                        service,
                        encrypted,
                        candidate,
                        own.fingerprint());
                var timeout = candidate.equals(networks.getLast()) ? Handshake.TIMEOUT : FALLBACK_TIMEOUT;
                try {
                    return open(request, own, routes, timeout, !failures.isEmpty());
                } catch (UnusableAddressException e) {
                    failures.add(String.valueOf(e.getMessage()));
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            failures.add(": " + e.getMessage());
        }
        throw new IOException(failures.stream()
                .distinct()
                .map(failure -> "cannot connect to node " + node + failure)
                .collect(Collectors.joining("; ")));
    }

    private ClusterNode member(String node) throws IOException {
        var target = nodes.find(node)
                .orElseThrow(() -> new IOException("it is not in the cluster; 'pvecm nodes' lists the nodes"));
        if (!members().contains(target.nodeId())) {
            throw new IOException(
                    target.online()
                            ? "it accepts no connections; it must run Quorate 0.2.0 or later"
                            : "it is offline");
        }
        return target;
    }

    private Routes routes(ClusterNode target) {
        var links = new TreeMap<Integer, InetSocketAddress>();
        known.members().nodes().stream()
                .filter(node -> node.nodeId() == target.nodeId())
                .forEach(node -> links.putAll(node.addresses()));
        return new Routes(target.name(), target.address(), links);
    }

    private PeerConnection open(Request request, Credentials own, Routes routes, Duration timeout, boolean isFallback)
            throws IOException, InterruptedException, UnusableAddressException {
        var offer = ask(request);
        var address = InetAddress.ofLiteral(offer.address());
        var tcp = new Socket();
        try {
            tcp.connect(new InetSocketAddress(address, offer.port()), (int) timeout.toMillis());
            var top = Handshake.call(tcp, request, offer, own);
            var connection = new Connection(routes.node(), tcp, top, timer, routes.notice(address, isFallback));
            return offer.plugin().isEmpty()
                    ? connection
                    : new PluginConnection(connection, offer.plugin(), () -> abandon(request));
        } catch (IOException | GeneralSecurityException e) {
            tcp.close();
            throw new UnusableAddressException(" at " + offer.address() + ", TCP port " + offer.port() + ": "
                    + e.getMessage() + "; check the network and the firewall");
        }
    }

    private void abandon(Request request) {
        try {
            trySend(Duration.ZERO, new Abandoned(request.recipient(), request.id()).encode());
        } catch (IOException e) {
            throw new UncheckedIOException(e); // encoding writes to memory
        }
    }

    private Offer ask(Request request) throws IOException, InterruptedException, UnusableAddressException {
        try {
            var reply = calls.call(request.recipient(), request.id(), Handshake.TIMEOUT, request.encode());
            if (reply instanceof Refusal refusal) {
                throw new UnusableAddressException(": " + refusal.reason());
            }
            return (Offer) reply;
        } catch (TimeoutException e) {
            throw new IOException("it did not reply within " + Handshake.TIMEOUT.toSeconds() + " s; see its log", e);
        }
    }

    private void send(Message message) throws IOException, InterruptedException {
        try {
            group().send(Handshake.TIMEOUT, message.encode());
        } catch (GroupException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void delivered(GroupMember sender, ByteBuffer bytes) {
        try {
            Message.decode(bytes).ifPresent(message -> received(sender.nodeId(), message));
        } catch (IOException _) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "ignored a truncated message from {0} in the group {1}",
                    sender,
                    GROUP);
        }
    }

    private void received(int sender, Message message) {
        if (message instanceof Request request) {
            if (request.recipient() == known.members().localNodeId()) {
                nodes.nodes().stream()
                        .filter(node -> node.nodeId() == sender)
                        .forEach(caller -> responder.requested(request, caller));
            }
        } else if (message instanceof Abandoned) {
            responder.abandoned(message.id());
        } else {
            calls.replied(sender, message.id(), message);
        }
    }
}
