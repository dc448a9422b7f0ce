package org.quorate.matrix;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroups;
import org.quorate.ring.ClusterLinks;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.LinkMatrix;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.ring.LinkMatrix.Row;
import org.quorate.ring.LinkMatrix.Telling;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.RingStatus;
import org.quorate.support.group.GroupClient;
import org.quorate.threads.Supervised;

/** Tells the others of the links of this node, and keeps what they tell of theirs. */
@Component(immediate = true)
public final class LinkReports extends GroupClient implements ClusterLinks {
    /** Name of the group. */
    static final String GROUP = "quorate.links";

    private static final System.Logger LOG = System.getLogger(LinkReports.class.getName());
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration SEND_WITHIN = Duration.ofMillis(500);

    private final ClusterRing ring;
    private final ActiveConfiguration configuration;
    private final ScheduledExecutorService looks = Supervised.executor(
            Thread.ofPlatform().daemon().name("quorate-links").factory());
    private final Map<Integer, List<Cell>> reports = new ConcurrentHashMap<>();
    private volatile boolean wanted = true;

    // Of the thread that looks.
    private List<Cell> told = List.of();
    private int quietLooks;

    /** Joins the group. */
    @Activate
    public LinkReports(
            @Reference ProcessGroups groups,
            @Reference ClusterRing ring,
            @Reference ActiveConfiguration configuration) {
        super(groups, GROUP);
        this.ring = ring;
        this.configuration = configuration;
        join();
        looks.scheduleWithFixedDelay(this::look, LOOK.toMillis(), LOOK.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Deactivate
    @Override
    public void close() {
        looks.shutdownNow();
        super.close();
    }

    // ---- telling

    private void look() {
        var status = ring.status();
        var now = cells(status);
        if (!wanted && !Changes.isDue(told, now, ++quietLooks, status.members().size())) {
            return;
        }
        wanted = false;
        if (trySend(SEND_WITHIN, ReportCodec.encode(now))) {
            told = now;
            quietLooks = 0;
        } else {
            wanted = true; // the next poll tries again
        }
    }

    /** Those to other nodes. */
    private static List<Cell> cells(RingStatus status) {
        return status.links().stream()
                .filter(link -> link.nodeId() != status.localNodeId())
                .map(LinkReports::cell)
                .toList();
    }

    private static Cell cell(LinkStatus link) {
        return link.quality()
                .map(quality -> new Cell(
                        link.nodeId(),
                        link.link(),
                        link.connected(),
                        true,
                        quality.used(),
                        quality.heard(),
                        quality.mtuBytes(),
                        quality.roundTripNanos(),
                        quality.jitterNanos(),
                        quality.lossShare()))
                .orElseGet(
                        () -> new Cell(link.nodeId(), link.link(), link.connected(), false, false, false, 0, 0, 0, 0));
    }

    // ---- what is told, on the thread of the group

    @Override
    public void delivered(GroupMember sender, ByteBuffer message) {
        try {
            reports.put(sender.nodeId(), ReportCodec.decode(message));
        } catch (MalformedReportException e) {
            LOG.log(Level.DEBUG, "links: node {0}: {1}", Integer.toUnsignedString(sender.nodeId()), e.getMessage());
        }
    }

    @Override
    protected void membersChanged(List<Integer> joined, List<Integer> left) {
        reports.keySet().retainAll(members());
        wanted |= !joined.isEmpty(); // a new member has no reports yet
    }

    // ---- the service

    @Override
    public LinkMatrix matrix() {
        var members = ring.status().members();
        var rows = configuration.members().nodes().stream()
                .map(node -> row(node, members))
                .toList();
        return new LinkMatrix(rows, Findings.of(rows));
    }

    private Row row(ResolvedNode node, List<Integer> members) {
        var cells = reports.get(node.nodeId());
        if (cells != null) {
            return new Row(node.nodeId(), node.name(), Telling.TELLS, cells);
        }
        var telling = members.contains(node.nodeId()) ? Telling.SILENT : Telling.ABSENT;
        return new Row(node.nodeId(), node.name(), telling, List.of());
    }
}
