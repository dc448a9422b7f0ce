package org.quorate.config.replicated;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterDeparture;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodelistEdit;
import org.quorate.config.QuorumDiskOptions;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.ClusterReload;

/**
 * Removes this node from the cluster in two versions of {@code corosync.conf}. The first takes its votes away while it is still a member, so
 * that the others already count without it. The second drops its entry. The other nodes only have to follow the file, so they may run any
 * version of Quorate, or pmxcfs.
 */
final class Withdrawal implements ClusterDeparture {
    private final SharedFile file;
    private final ServiceHosts hosts;
    private final Quorum quorum;
    private final ClusterReload reload;
    private final OwnWrites ownWrites;
    private final Cleanup cleanup;

    /** Deletes the keys and certificates of a removed node from the cluster file system. */
    interface Cleanup {
        void after(String node) throws InterruptedException;
    }

    Withdrawal(
            SharedFile file,
            ServiceHosts hosts,
            Quorum quorum,
            ClusterReload reload,
            OwnWrites ownWrites,
            Cleanup cleanup) {
        this.file = file;
        this.hosts = hosts;
        this.quorum = quorum;
        this.reload = reload;
        this.ownWrites = ownWrites;
        this.cleanup = cleanup;
    }

    private String self() {
        return file.inUse().members().local().name();
    }

    @Override
    public Standing standing() {
        var nodes = file.presentConfiguration().nodes();
        var status = quorum.status();
        if (!nodes.isEmpty() && nodes.stream().noneMatch(node -> node.name().equals(self()))) {
            return Standing.REMOVED;
        }
        if (nodes.size() == 1) {
            return Standing.SOLE;
        }
        return status.quorate() && status.nodes().size() > 1 ? Standing.MEMBER : Standing.ISOLATED;
    }

    @Override
    public List<String> obstacles() {
        var present = file.presentConfiguration();
        if (present.nodes().isEmpty()) {
            return List.of("corosync.conf has no nodelist; stop this node, then run 'pvecm leave --force'");
        }
        var obstacles = new ArrayList<>(remaining().obstacles());
        hosts.uncertainty().ifPresent(obstacles::add);
        if (QuorumDiskOptions.of(present).isPresent()) {
            return obstacles; // the checks below would only repeat that
        }
        try {
            file.check(NodelistEdit.withoutVotes(present.document(), self()));
            ClusterConfig.of(NodelistEdit.without(present.document(), self()));
        } catch (ConfigurationException e) {
            e.problems().forEach(problem -> obstacles.add("without this node, " + problem));
        }
        return obstacles;
    }

    private RemainingCluster remaining() {
        return new RemainingCluster(file.presentConfiguration(), quorum.status(), self());
    }

    @Override
    public void withdraw(Supplier<List<String>> callerObstacles) throws ConfigurationException, InterruptedException {
        if (standing() != Standing.REMOVED) {
            // One lock for both versions: of two nodes, both are briefly without quorum in between, and could not
            // release it.
            try (var _ = file.lock()) {
                check(callerObstacles);
                file.changeLocked(present -> NodelistEdit.withoutVotes(present, self()), () -> {});
                lowerVotes();
                file.awaitWritable();
                check(callerObstacles);
                var next = NodelistEdit.without(file.present(), self());
                ownWrites.expectRemoval(next.text());
                file.write(next);
            }
        }
        if (quorum.status().quorate()) {
            cleanup.after(self());
            requestReload();
        }
    }

    private void check(Supplier<List<String>> callerObstacles) throws ConfigurationException {
        var obstacles = new ArrayList<>(callerObstacles.get());
        obstacles.addAll(
                standing() == Standing.MEMBER
                        ? obstacles()
                        : List.of("this node is not in a quorate partition with other nodes; see 'pvecm explain'"));
        if (!obstacles.isEmpty()) {
            throw SharedFile.refused("is not changed: " + String.join("; ", obstacles), "");
        }
    }

    /** A reload alone does not lower the expected votes of a running cluster. */
    private void lowerVotes() throws ConfigurationException, InterruptedException {
        if (file.inUse().cluster().quorum().provider().isEmpty()) {
            return;
        }
        int expected = remaining().expectedVotes();
        try {
            file.await("the votes of this node are still counted", () -> ownVotes() == 0);
            if (quorum.status().highestExpected() > expected) {
                quorum.expectVotes(expected);
                file.await(
                        "the votes of this node are still expected",
                        () -> quorum.status().highestExpected() <= expected);
            }
        } catch (QuorumRefusedException e) {
            throw SharedFile.refused("this node cannot give up its votes: " + e.getMessage(), "see 'pvecm explain'");
        }
    }

    private int ownVotes() {
        var status = quorum.status();
        return status.nodes().stream()
                .filter(node -> node.nodeId() == status.localNodeId())
                .mapToInt(QuorumStatus.Node::votes)
                .sum();
    }

    /** This node does not use its last file, so {@link Rollout} requests no reload for it. */
    private void requestReload() throws InterruptedException {
        if (reload.hasCorosyncMembers()) {
            Thread.sleep(Rollout.RELOAD_DELAY);
            reload.reload();
            Thread.sleep(Rollout.RELOAD_DELAY); // the request must be sent before the node stops
        }
    }
}
