package org.quorate.config.replicated;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.CorosyncConf;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroups;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingControl;
import org.quorate.support.Sha256;
import org.quorate.support.group.GroupClient;
import org.quorate.support.group.Requests;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/**
 * Asks the members whether they can switch to a transport. Nodes before release 0.4.0 are not in the group. Thread safe.
 *
 * <pre>
 * question | 1 | id u64 | name, UTF-8 |
 * report   | 2 | id u64 | version u64 | digest u64 | problem, UTF-8 |
 * </pre>
 */
@Component(service = TransportSurvey.class, immediate = true)
public final class TransportSurvey extends GroupClient {
    private static final String GROUP = "quorate.config.transport";
    private static final byte QUESTION = 1;
    private static final byte REPORT = 2;
    private static final int HEADER_BYTES = 1 + Long.BYTES;
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(1);

    /** A plugin has 3 s each to open and to close, and is opened twice if it shares sockets. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /**
     * The state of one node.
     *
     * @param version the unsigned {@code config_version} in use
     * @param digest the {@link #digest} of its file
     * @param problem why the node cannot switch; empty if it can
     */
    record Report(long version, long digest, String problem) {}

    private final ActiveConfiguration configuration;
    private final ClusterRing ring;
    private final RingControl control;
    private final Requests<Long, Report> requests = newRequests();
    private final ScheduledExecutorService worker = Supervised.executor(
            Thread.ofVirtual().name("quorate-transport-survey").factory());

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable ClusterTree tree;

    /** Joins the group. */
    @Activate
    public TransportSurvey(
            @Reference ProcessGroups groups,
            @Reference ActiveConfiguration configuration,
            @Reference ClusterRing ring,
            @Reference RingControl control) {
        super(groups, GROUP);
        this.configuration = configuration;
        this.ring = ring;
        this.control = control;
        join();
    }

    @Deactivate
    @Override
    public void close() {
        super.close();
        worker.shutdownNow();
    }

    /** Identifies the content of a file, apart from the two keys that a swap changes. */
    static long digest(CorosyncConf file) {
        var text = file.with("totem.transport", "any")
                .with("totem.config_version", "0")
                .text();
        return ByteBuffer.wrap(Sha256.create().digest(text.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    /** Returns the reports of those of the nodes that are in the group, by node id. A missing reply becomes a problem. */
    Map<Integer, Report> ask(String transport, Collection<Integer> nodes) throws InterruptedException {
        long id = ThreadLocalRandom.current().nextLong();
        var replies = new TreeMap<Integer, CompletableFuture<Report>>();
        nodes.stream()
                .filter(members()::contains)
                .forEach(node -> replies.put(node, requests.expect(node, id, TIMEOUT)));
        var _ = trySend(SEND_TIMEOUT, header(QUESTION, id), StandardCharsets.UTF_8.encode(transport));
        var reports = new TreeMap<Integer, Report>();
        for (var reply : replies.entrySet()) {
            try {
                reports.put(reply.getKey(), reply.getValue().get());
            } catch (ExecutionException _) {
                reports.put(reply.getKey(), new Report(0, 0, "it does not reply; see 'quorate doctor'"));
            }
        }
        return reports;
    }

    @Override
    public void delivered(GroupMember sender, ByteBuffer message) {
        var in = message.slice(); // big endian
        if (in.remaining() < HEADER_BYTES) {
            return;
        }
        byte type = in.get();
        long id = in.getLong();
        if (type == QUESTION) {
            var transport = StandardCharsets.UTF_8.decode(in).toString();
            worker.execute(() -> reply(id, transport));
        } else if (type == REPORT && in.remaining() >= 2 * Long.BYTES) {
            requests.replied(
                    sender.nodeId(),
                    id,
                    new Report(
                            in.getLong(),
                            in.getLong(),
                            StandardCharsets.UTF_8.decode(in).toString()));
        }
    }

    private void reply(long id, String transport) {
        var problem = problem(transport).orElse("");
        var cluster = configuration.cluster();
        var state = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(cluster.configVersion())
                .putLong(digest(cluster.document()))
                .flip();
        var _ = trySend(SEND_TIMEOUT, header(REPORT, id), state, StandardCharsets.UTF_8.encode(problem));
    }

    private Optional<String> problem(String transport) {
        if (tree == null) {
            return Optional.of("its cluster file system is not running, so it would not receive the change;"
                    + " see 'quorate bundle list' there");
        }
        return ring.status().transport().equals(Optional.of(transport))
                ? Optional.empty()
                : control.checkTransport(transport);
    }

    private static ByteBuffer header(byte type, long id) {
        return ByteBuffer.allocate(HEADER_BYTES).put(type).putLong(id).flip();
    }
}
