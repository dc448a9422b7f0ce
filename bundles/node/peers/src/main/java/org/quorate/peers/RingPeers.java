package org.quorate.peers;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.access.NodeCertificates;
import org.quorate.group.GroupException;
import org.quorate.group.GroupListener;
import org.quorate.group.GroupMember;
import org.quorate.group.MembershipChange;
import org.quorate.group.ProcessGroup;
import org.quorate.group.ProcessGroups;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.peer.PeerConnection;
import org.quorate.peer.PeerService;
import org.quorate.peer.Peers;
import org.quorate.peers.Message.Offer;
import org.quorate.peers.Message.Refusal;
import org.quorate.peers.Message.Request;
import org.quorate.threads.Supervised;

/**
 * Sets up connections through a process group. The ring authenticates the sender of each message, and so the certificate that the message announces.
 */
@Component(immediate = true, service = Peers.class)
public final class RingPeers implements Peers, GroupListener {
    private static final System.Logger LOG = System.getLogger(RingPeers.class.getName());
    private static final String GROUP = "quorate.peers";

    private record Call(int nodeId, BlockingQueue<Message> reply) {}

    private final Map<String, Call> calls = new ConcurrentHashMap<>();
    private final ScheduledThreadPoolExecutor timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-peer-timeouts").factory());
    private final NodeDirectory nodes;
    private final NodeCertificates certificates;
    private final Responder responder;
    private final ProcessGroup group;
    private volatile Set<Integer> members = Set.of();

    /** Joins the group. */
    @Activate
    public RingPeers(
            @Reference ProcessGroups groups, @Reference NodeDirectory nodes, @Reference NodeCertificates certificates) {
        this.nodes = nodes;
        this.certificates = certificates;
        timer.setRemoveOnCancelPolicy(true);
        responder = new Responder(certificates, timer, this::send);
        group = groups.join(GROUP, this);
    }

    @Deactivate
    void close() {
        group.close();
        responder.close();
        setMembers(Set.of());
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
        var tcp = new Socket();
        var place = "";
        boolean connected = false;
        try {
            var target = nodes.find(node)
                    .orElseThrow(() -> new IOException("it is not in the cluster; 'pvecm nodes' lists the nodes"));
            if (!members.contains(target.nodeId())) {
                throw new IOException(
                        target.online()
                                ? "it accepts no connections; it must run Quorate 0.2.0 or later"
                                : "it is offline");
            }
            var own = Credentials.of(certificates);
            var request = new Request(
                    target.nodeId(),
                    UUID.randomUUID().toString(),
                    service,
                    encrypted,
                    network.orElse(""),
                    own.fingerprint());
            var offer = ask(request);
            place = " at " + offer.address() + ", TCP port " + offer.port();
            var connection = new Connection(node, tcp, Handshake.call(tcp, request, offer, own), timer);
            connected = true;
            return connection;
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException(
                    "cannot connect to node " + node + place + ": " + e.getMessage()
                            + (place.isEmpty() ? "" : "; check the network and the firewall"),
                    e);
        } finally {
            if (!connected) {
                tcp.close();
            }
        }
    }

    private Offer ask(Request request) throws IOException, InterruptedException {
        var call = new Call(request.recipient(), new ArrayBlockingQueue<>(1));
        calls.put(request.id(), call);
        try {
            send(request);
            return switch (call.reply().poll(Handshake.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                case Offer offer -> offer;
                case Refusal refusal -> throw new IOException(refusal.reason());
                case null, default ->
                    throw new IOException(
                            "it did not reply within " + Handshake.TIMEOUT.toSeconds() + " s; see its log");
            };
        } finally {
            calls.remove(request.id());
        }
    }

    private void send(Message message) throws IOException, InterruptedException {
        try {
            group.send(Handshake.TIMEOUT, message.encode());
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
            var known = nodes.nodes();
            var caller = known.stream().filter(node -> node.nodeId() == sender).findFirst();
            known.stream()
                    .filter(ClusterNode::local)
                    .filter(local -> local.nodeId() == request.recipient())
                    .forEach(local -> caller.ifPresent(node -> responder.requested(request, node, local)));
        } else if (calls.get(message.id()) instanceof Call call && call.nodeId() == sender) {
            call.reply().offer(message);
        }
    }

    @Override
    public void membershipChanged(MembershipChange change) {
        setMembers(change.members().stream().map(GroupMember::nodeId).collect(Collectors.toUnmodifiableSet()));
    }

    @Override
    public void expelled(String reason) {
        setMembers(Set.of());
    }

    private void setMembers(Set<Integer> present) {
        members = present;
        calls.forEach((id, call) -> {
            if (!present.contains(call.nodeId())) {
                call.reply().offer(new Refusal(0, id, "it has left the membership"));
            }
        });
    }
}
