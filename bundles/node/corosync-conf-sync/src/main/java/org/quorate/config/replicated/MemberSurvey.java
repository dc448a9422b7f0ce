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
import java.util.stream.Stream;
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
import org.quorate.node.NodeHome;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingControl;
import org.quorate.support.Sha256;
import org.quorate.support.group.GroupClient;
import org.quorate.support.group.Requests;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/**
 * Asks the members about a change of transport or addresses. Nodes before release 0.4.0 are not in the group. Thread safe.
 *
 * <pre>
 * question | 1, or 3 to 5 | id u64 | subject, UTF-8 |
 * report   | 2 | id u64 | version u64 | digest u64 | problem, UTF-8 |
 * </pre>
 */
@Component(service = MemberSurvey.class, immediate = true)
public final class MemberSurvey extends GroupClient {
    private static final String GROUP = "quorate.config.transport";
    private static final byte REPORT = 2;
    private static final int HEADER_BYTES = 1 + Long.BYTES;
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(1);

    /** A plugin has 3 s each to open and to close, and is opened twice if it shares sockets. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** What the members are asked. */
    enum Question {
        /** Whether they can open the named transport. */
        TRANSPORT(1),
        /** {@link MemberMove#preview} */
        PREVIEW_MOVE(3),
        /** {@link MemberMove#pending} */
        PENDING_MOVE(4),
        /** {@link MemberMove#finish} */
        FINISH_MOVE(5);

        private final byte type;

        Question(int type) {
            this.type = (byte) type;
        }
    }

    /**
     * The state of one node.
     *
     * @param version the unsigned {@code config_version} in use
     * @param digest the {@link #digest} of its file
     * @param problem the reply to the question; empty if the node has nothing to report
     */
    record Report(long version, long digest, String problem) {}

    private final ActiveConfiguration configuration;
    private final ClusterRing ring;
    private final RingControl control;
    private final MemberMove move;
    private final Requests<Long, Report> requests = newRequests();
    private final ScheduledExecutorService worker = Supervised.executor(
            Thread.ofVirtual().name("quorate-transport-survey").factory());

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable ClusterTree tree;

    /** Joins the group. */
    @Activate
    public MemberSurvey(
            @Reference ProcessGroups groups,
            @Reference ActiveConfiguration configuration,
            @Reference ClusterRing ring,
            @Reference RingControl control,
            @Reference NodeHome home) {
        super(groups, GROUP);
        this.configuration = configuration;
        this.ring = ring;
        this.control = control;
        this.move = new MemberMove(configuration, ring, control, () -> Optional.ofNullable(tree), home.root());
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
    Map<Integer, Report> ask(Question question, String subject, Collection<Integer> nodes) throws InterruptedException {
        long id = ThreadLocalRandom.current().nextLong();
        var replies = new TreeMap<Integer, CompletableFuture<Report>>();
        nodes.stream()
                .filter(members()::contains)
                .forEach(node -> replies.put(node, requests.expect(node, id, TIMEOUT)));
        var _ = trySend(SEND_TIMEOUT, header(question.type, id), StandardCharsets.UTF_8.encode(subject));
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
        var question =
                Stream.of(Question.values()).filter(known -> known.type == type).findFirst();
        if (question.isPresent()) {
            var subject = StandardCharsets.UTF_8.decode(in).toString();
            worker.execute(() -> reply(id, question.get(), subject));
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

    private void reply(long id, Question question, String subject) {
        var problem = tree == null
                ? "its cluster file system is not running, so it would not receive the change;"
                        + " see 'quorate bundle list' there"
                : switch (question) {
                    case TRANSPORT -> transportProblem(subject).orElse("");
                    case PREVIEW_MOVE -> move.preview(subject);
                    case PENDING_MOVE -> move.pending(subject);
                    case FINISH_MOVE -> move.finish(subject);
                };
        var cluster = configuration.cluster();
        var state = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(cluster.configVersion())
                .putLong(digest(cluster.document()))
                .flip();
        var _ = trySend(SEND_TIMEOUT, header(REPORT, id), state, StandardCharsets.UTF_8.encode(problem));
    }

    private Optional<String> transportProblem(String transport) {
        return ring.status().transport().equals(Optional.of(transport))
                ? Optional.empty()
                : control.checkTransport(transport);
    }

    private static ByteBuffer header(byte type, long id) {
        return ByteBuffer.allocate(HEADER_BYTES).put(type).putLong(id).flip();
    }
}
