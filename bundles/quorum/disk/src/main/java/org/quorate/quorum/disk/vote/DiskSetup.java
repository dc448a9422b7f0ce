package org.quorate.quorum.disk.vote;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.NodeEntry;
import org.quorate.config.QuorumDiskOptions;
import org.quorate.config.SharedConfiguration;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.quorum.disk.io.DeviceProbe;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Adds and removes the quorum disk. Its vote starts to count only after every node has written to it. */
@Component(service = DiskSetup.class)
public final class DiskSetup {
    private static final System.Logger LOG = System.getLogger(DiskSetup.class.getName());

    /** Shared with the setup of the QDevice, which edits the same section. */
    private static final String LOCK = "qdevice";

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration VERIFICATION_TIMEOUT = Duration.ofSeconds(20);
    private static final long POLL_MILLIS = 500;

    /** The remedy for an incomplete setup. */
    static final String START_OVER = "run 'pvecm qdisk remove', and repeat the setup";

    private final ClusterTree tree;
    private final SharedConfiguration shared;
    private final ActiveConfiguration configuration;
    private final DiskState state;

    /** Creates the service. */
    @Activate
    public DiskSetup(
            @Reference ClusterTree tree,
            @Reference SharedConfiguration shared,
            @Reference ActiveConfiguration configuration,
            @Reference DiskState state) {
        this.tree = tree;
        this.shared = shared;
        this.configuration = configuration;
        this.state = state;
    }

    /**
     * Formats a device and adds its vote.
     *
     * @param label if present, the nodes find the disk by this label instead of the path
     * @return a report for the operator
     */
    public synchronized String add(Path path, Optional<String> label, boolean force)
            throws QuorumRefusedException, InterruptedException {
        checkMembers(configuration.cluster());
        try (var _ = tree.lock(LOCK, LOCK_TIMEOUT)) {
            var cluster = configuration.cluster();
            var present = presentDisk(cluster);
            var name = label.or(() -> present.flatMap(QuorumDiskOptions::label));
            var header = new DiskHeader(UUID.randomUUID(), name.orElse(""), cluster.clusterName());
            var keys = new TreeMap<>(Map.of("id", header.id().toString()));
            keys.put(name.isPresent() ? "label" : "device", name.orElse(path.toString()));
            ClusterConfig.of(DiskEdits.voting(DiskEdits.named(cluster.document(), keys))); // before anything is written
            DiskFinder.SYSTEM.checkNotReplicated(path);
            if (DeviceProbe.isClaimed(path)) {
                throw new QuorumRefusedException(
                        path + " is mounted or part of another device; name an unused device, or the multipath device");
            }
            try (var device = BlockDevice.open(path)) {
                DiskFormat.format(device, header, force);
                activate(cluster.document(), keys, device);
            }
            return "All " + cluster.nodes().size() + " nodes use the quorum disk " + path + ", which has one vote.\n"
                    + (cluster.quorum().twoNode() ? "two_node was removed from corosync.conf.\n" : "");
        } catch (IOException | TreeException | ConfigurationException | IllegalArgumentException e) {
            throw new QuorumRefusedException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the options of a disk that was imported, or whose setup was interrupted. */
    private static Optional<QuorumDiskOptions> presentDisk(ClusterConfig cluster) throws QuorumRefusedException {
        var disk = QuorumDiskOptions.of(cluster);
        if (disk.isEmpty() && cluster.quorum().device().isPresent()) {
            throw new QuorumRefusedException("the cluster has a QDevice; remove it first with 'pvecm qdevice remove'");
        }
        if (disk.filter(options -> options.votes() && options.id().isPresent()).isPresent()) {
            throw new QuorumRefusedException(
                    "the cluster already has a quorum disk; remove it first with 'pvecm qdisk remove'");
        }
        return disk;
    }

    private void checkMembers(ClusterConfig cluster) throws QuorumRefusedException {
        if (cluster.nodes().size() < 2) {
            throw new QuorumRefusedException("a quorum disk needs at least two nodes; add the second node first");
        }
        long votes = cluster.nodes().stream().mapToLong(NodeEntry::votes).sum();
        if (votes % 2 != 0) {
            var joining = cluster.nodes().stream()
                    .filter(node -> node.votes() == 0)
                    .map(NodeEntry::name)
                    .collect(Collectors.joining(", "));
            throw new QuorumRefusedException("the nodes' votes add up to " + votes
                    + ", so there is no tie to break; a quorum disk needs an even number of votes"
                    + (joining.isEmpty()
                            ? ""
                            : ". There is no vote for " + joining
                                    + "; a node gets its vote a few seconds after it joins, so try again"));
        }
        var absent = cluster.nodes().stream()
                .filter(node -> members().stream().noneMatch(member -> member.nodeId() == node.nodeId()))
                .map(NodeEntry::name)
                .collect(Collectors.joining(", "));
        if (!absent.isEmpty()) {
            throw new QuorumRefusedException("every node must verify the disk; start " + absent + " and try again");
        }
    }

    private List<QuorumStatus.Node> members() {
        return state.tally().map(QuorumStatus::nodes).orElse(List.of());
    }

    private void activate(CorosyncConf before, Map<String, String> keys, BlockDevice device)
            throws QuorumRefusedException, InterruptedException {
        var obstacles = new ArrayList<String>();
        try {
            shared.change(file -> DiskEdits.named(file, keys));
            obstacles.addAll(awaitVerification(keys.getOrDefault("id", "")));
        } catch (ConfigurationException e) {
            obstacles.add(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            rollBack(before, device).ifPresent(problem -> LOG.log(Level.WARNING, "quorum disk: {0}", problem));
            throw e;
        }
        if (!obstacles.isEmpty()) {
            rollBack(before, device).ifPresent(obstacles::add);
            throw new QuorumRefusedException("the disk was formatted but not added, and the votes are unchanged:\n  "
                    + String.join("\n  ", obstacles));
        }
        try {
            shared.change(DiskEdits::voting);
        } catch (ConfigurationException e) {
            // No rollback: the change may have been written.
            throw new QuorumRefusedException("all nodes use the disk, but its vote is not confirmed: " + e.getMessage()
                    + "\nIf 'quorate doctor' reports an incomplete setup, " + START_OVER);
        }
    }

    /** Restores {@code corosync.conf} and marks the disk as unused. Returns what has failed. */
    private Optional<String> rollBack(CorosyncConf before, BlockDevice device) throws InterruptedException {
        try {
            shared.change(file -> DiskEdits.restored(file, before));
        } catch (ConfigurationException e) {
            return Optional.of("the setup was not rolled back: " + e.getMessage() + "; " + START_OVER);
        }
        try {
            DiskHeader.RELEASED.write(device);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the disk is not marked as unused, so the next setup needs --force: " + e.getMessage());
        }
    }

    /** Returns what is missing when the time is up; empty as soon as this node has read a write of every other one. */
    private List<String> awaitVerification(String id) throws InterruptedException {
        long deadline = System.nanoTime() + VERIFICATION_TIMEOUT.toNanos();
        while (true) {
            var obstacles = state.status()
                    .filter(status -> status.settings().options().id().equals(Optional.of(id)))
                    .map(DiskSetup::obstacles)
                    .orElse(List.of(
                            "this node does not use the disk; it needs the engine totem and a quorum provider"));
            if (obstacles.isEmpty() || System.nanoTime() - deadline >= 0) {
                return obstacles;
            }
            state.awaitRound(POLL_MILLIS);
        }
    }

    private static List<String> obstacles(DiskStatus status) {
        if (status.problem().isPresent()) {
            return List.of(status.settings().nodeName(status.settings().rules().self()) + ": "
                    + status.problem().get());
        }
        var obstacles = new ArrayList<String>();
        for (var slot : status.slots()) {
            if (!slot.shared()) {
                obstacles.add(
                        status.settings().nodeName(slot.node()) + ": "
                                + status.memberProblems()
                                        .getOrDefault(
                                                slot.node(),
                                                "its writes do not appear on the disk; it needs the same disk, and Quorate 0.2 or later"));
            }
        }
        return obstacles;
    }

    /** Removes the vote, and marks the disk as unused. Returns a report for the operator. */
    public synchronized String remove() throws QuorumRefusedException, InterruptedException {
        try (var _ = tree.lock(LOCK, LOCK_TIMEOUT)) {
            var cluster = configuration.cluster();
            var settings = DiskSettings.of(cluster, configuration.members().localNodeId())
                    .orElseThrow(() -> new QuorumRefusedException("the cluster has no quorum disk"));
            long present =
                    members().stream().mapToLong(QuorumStatus.Node::votes).sum();
            long all = cluster.nodes().stream().mapToLong(NodeEntry::votes).sum();
            if (settings.options().votes() && 2 * present <= all) {
                throw new QuorumRefusedException("without the disk, this partition has " + present + " of " + all
                        + " votes and would lose quorum; start the other nodes, or, if they are permanently off,"
                        + " first give this partition a majority with 'corosync-quorumtool -v VOTES'");
            }
            shared.change(DiskEdits::removed);
            release(settings);
            return "The quorum disk was removed from the cluster.\n"
                    + (cluster.nodes().size() == 2 && !cluster.quorum().twoNode()
                            ? "Quorum now needs both nodes, until you add a QDevice or set two_node.\n"
                            : "");
        } catch (TreeException | ConfigurationException e) {
            throw new QuorumRefusedException(String.valueOf(e.getMessage()));
        }
    }

    /** Waits only briefly, because a disk that hangs is a common reason to remove it. */
    private static void release(DiskSettings settings) throws InterruptedException {
        var thread = Thread.ofPlatform().daemon().name("quorate-qdisk-release").start(Supervised.logged(() -> {
            try (var device = DiskFinder.SYSTEM.open(settings)) {
                DiskHeader.RELEASED.write(device);
            } catch (IOException e) {
                LOG.log(Level.INFO, "the removed quorum disk is not marked as unused: {0}", e.getMessage());
            }
        }));
        thread.join(Duration.ofSeconds(2));
    }
}
