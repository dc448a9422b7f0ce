package org.quorate.ha.service;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KnownNodes;
import org.quorate.events.Occurrence;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Partition.Trait;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Loads;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.NodeFeatures;
import org.quorate.node.demand.NodeStart;
import org.quorate.pve.view.ClusterView;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingControl;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeValues;
import org.quorate.tree.AbsentNode;
import org.quorate.tree.ClusterTree;

/** Gives the HA logic the clock, the log and the membership of a real node. */
record NodeHost(
        KnownNodes known,
        Quorum quorum,
        ClusterStatus status,
        Rings rings,
        AddressChanges addresses,
        HeartbeatValue heartbeats,
        Supplier<Optional<RingControl>> ringControl,
        ClusterTree tree,
        Supplier<Optional<ClusterConfig>> configuration,
        Runnable poll,
        Consumer<Occurrence> events)
        implements Ports.Host {
    private static final System.Logger LOG = System.getLogger(ResourceManager.class.getName());
    private static final String VOTEQUORUM = "corosync_votequorum";

    /** Heartbeats need at least this long to declare a node failed. */
    private static final Duration HEARTBEAT_DETECTION = Duration.ofSeconds(1);

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long stamp() {
        return System.currentTimeMillis();
    }

    @Override
    public void log(Level level, String message) {
        LOG.log(level, "ha: {0}", message);
    }

    @Override
    public void record(Occurrence occurrence) {
        events.accept(occurrence);
    }

    @Override
    public long version() {
        return HaFiles.version(tree);
    }

    @Override
    public void wake() {
        poll.run();
    }

    @Override
    public List<AbsentNode> absentNodes() {
        return tree.absentNodes();
    }

    @Override
    public Duration lostFor(int nodeId) {
        return rings.lostFor(nodeId);
    }

    @Override
    public Duration earlyDetection() {
        return configuration
                .get()
                .filter(cluster -> cluster.usesHeartbeats() && cluster.nodes().size() > 2)
                .map(cluster -> Duration.ofMillis(cluster.totem().tokenMillis()).minus(HEARTBEAT_DETECTION))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    @Override
    public OptionalLong addressesChanged() {
        return addresses.lastNanos();
    }

    @Override
    public void sendHeartbeat() {
        heartbeats.send();
    }

    @Override
    public long heartbeat(int nodeId) {
        return heartbeats.of(nodeId);
    }

    @Override
    public boolean isStarting(int nodeId) {
        return NodeStart.isUnderWay(status, nodeId);
    }

    @Override
    public boolean lacksHa(int nodeId) {
        return status.nodes().stream().anyMatch(node -> node.nodeId() == nodeId && node.online())
                && NodeFeatures.lacks(status, nodeId, "ha");
    }

    @Override
    public void expel(int nodeId, String reason) {
        ringControl.get().ifPresent(control -> control.kill(nodeId, reason));
    }

    @Override
    public Loads loads() {
        var names = partition().nodes().stream().map(Partition.Node::name).toList();
        return ClusterLoads.read(ClusterView.of(tree).guests(), status.measurements(), names);
    }

    @Override
    public Partition partition() {
        var tally = quorum.status();
        var cast =
                tally.nodes().stream().collect(Collectors.toMap(QuorumStatus.Node::nodeId, QuorumStatus.Node::votes));
        var online = status.nodes().stream()
                .filter(NodeValues::online)
                .map(NodeValues::name)
                .collect(Collectors.toSet());
        boolean counted = tally.provider().equals(VOTEQUORUM);
        var nodes = known.members().nodes().stream()
                .map(node -> {
                    var name = new NodeIdentity(node.nodeId(), node.name()).name();
                    boolean member = cast.containsKey(node.nodeId());
                    int votes = member && !counted ? node.votes() : cast.getOrDefault(node.nodeId(), 0);
                    return new Partition.Node(name, node.nodeId(), node.votes(), votes, member, online.contains(name));
                })
                .toList();
        int deviceVotes = tally.device().map(QuorumStatus.Device::votes).orElse(0);
        return new Partition(tally.ring().sequence(), tally.quorate(), nodes, deviceVotes, traits(tally, nodes));
    }

    private Set<Trait> traits(QuorumStatus tally, List<Partition.Node> nodes) {
        var traits = EnumSet.noneOf(Trait.class);
        for (var flag : tally.flags()) {
            switch (flag) {
                case TWO_NODE -> traits.add(Trait.TWO_NODE);
                case WAIT_FOR_ALL -> traits.add(Trait.WAIT_FOR_ALL);
                case LAST_MAN_STANDING, ALLOW_DOWNSCALE -> traits.add(Trait.SHRINKING);
                case AUTO_TIE_BREAKER -> traits.add(Trait.TIE_BREAKER);
                case QUORATE, QDEVICE -> {}
            }
        }
        if (known.clusterName().isEmpty() && tally.localNodeId() == 0) {
            traits.add(Trait.STANDALONE);
        } else if (!tally.provider().equals(VOTEQUORUM)) {
            traits.add(Trait.UNCOUNTED);
        }
        if (tally.device().filter(QuorumStatus.Device::cast).isPresent()) {
            traits.add(Trait.DEVICE_VOTE);
        }
        if (tally.highestExpected()
                < nodes.stream().mapToInt(Partition.Node::votes).sum()) {
            traits.add(Trait.LOWERED);
        }
        return traits;
    }
}
