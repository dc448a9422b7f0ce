package org.quorate.config.replicated;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodelistEdit;
import org.quorate.node.FatalErrors;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.quorum.QuorumStatus;
import org.quorate.threads.Supervised;

/**
 * Nodes that are expected. One that has come gets its votes from the member with the lowest id; one that has broken off on its way is taken back
 * by the same.
 */
final class Newcomers {
    private static final System.Logger LOG = System.getLogger(Newcomers.class.getName());

    /** A node that cannot stay, as its configuration is too old, ends before. With votes it would take the quorum along. */
    private static final long SETTLE_MILLIS = 2000;

    /** The tree may be writable a moment later than the cluster is quorate. */
    private static final long RETRY_MILLIS = 500;

    /** Whose clocks are further apart cannot join. */
    private static final long CLOCKS_MILLIS = 10_000;

    private final SharedFile file;
    private final Quorum quorum;
    private final Arrivals arrivals;
    private final Departure departure;
    private final FatalErrors errors;
    private final ScheduledExecutorService worker =
            Supervised.executor(Thread.ofVirtual().name("quorate-arrivals").factory());
    private final AtomicBoolean waiting = new AtomicBoolean();
    private final long begunMillis = System.currentTimeMillis();
    private @Nullable ScheduledFuture<?> later;

    /** Takes back one that has not come. */
    interface Departure {
        void takeBack(String node) throws ConfigurationException, InterruptedException;
    }

    Newcomers(SharedFile file, Quorum quorum, Arrivals arrivals, Departure departure, FatalErrors errors) {
        this.file = file;
        this.quorum = quorum;
        this.arrivals = arrivals;
        this.departure = departure;
        this.errors = errors;
    }

    void close() {
        worker.shutdownNow();
    }

    /** Whenever configuration or count have changed. */
    void lookLater() {
        if (waiting.compareAndSet(false, true)) {
            worker.execute(this::look);
        }
    }

    /** On the worker; only the last one counts. */
    private void lookAfter(long millis) {
        if (later != null) {
            later.cancel(false);
        }
        later = worker.schedule(this::look, millis, TimeUnit.MILLISECONDS);
    }

    private void look() {
        waiting.set(false);
        if (!arrivals.status().quorate()) {
            endIfNobodyCame();
            return;
        }
        try {
            file.publish();
            admitThoseWhoStay();
            takeBackThoseWhoDoNotCome();
        } catch (ConfigurationException e) {
            LOG.log(Level.DEBUG, "{0}; retrying", e.getMessage());
            lookAfter(RETRY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isForThisNode() {
        return isLowestQuorateMember(arrivals.status());
    }

    /** Without a quorum provider, a node is quorate before its first ring, when there are no members. */
    static boolean isLowestQuorateMember(QuorumStatus status) {
        return status.quorate()
                && !status.nodes().isEmpty()
                && status.nodes().getFirst().nodeId() == status.localNodeId();
    }

    // ---- who has come

    private void admitThoseWhoStay() throws InterruptedException {
        var come = come();
        if (!come.isEmpty()) {
            Thread.sleep(SETTLE_MILLIS);
            var stayed = come();
            stayed.keySet().retainAll(come.keySet());
            for (var member : stayed.entrySet()) {
                admit(member.getKey(), member.getValue());
            }
        }
    }

    /** Members that were not there when the file was written, with their votes. */
    private Map<QuorumStatus.Node, Integer> come() {
        var come = new HashMap<QuorumStatus.Node, Integer>();
        if (isForThisNode()) {
            var toCome = NodelistEdit.waiting(file.inUse().cluster().document());
            for (var member : arrivals.status().nodes()) {
                var votes = toCome.get(member.name());
                if (votes != null) {
                    come.put(member, votes);
                }
            }
        }
        return come;
    }

    /** Its votes are there before they are expected. */
    private void admit(QuorumStatus.Node member, int votes) throws InterruptedException {
        try {
            if (member.votes() < votes) {
                quorum.setVotes(member.nodeId(), votes);
            }
            file.change(present -> NodelistEdit.admit(present, member.name()));
            LOG.log(Level.INFO, "node {0} has joined, and its votes count: {1}", member.name(), votes);
        } catch (ConfigurationException | QuorumRefusedException e) {
            LOG.log(Level.WARNING, "node {0} has no vote yet: {1}; retrying", member.name(), e.getMessage());
            var _ = worker.schedule(this::lookLater, SETTLE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    // ---- who has not

    /**
     * This node itself is to join, and reaches nobody. The others have taken it back by then, if they could; if they have admitted it, and it was
     * off before it heard of that, it hears of it now.
     */
    private void endIfNobodyCame() {
        var self = file.inUse().members().local().name();
        var end = NodelistEdit.ends(file.inUse().cluster().document()).get(self);
        if (end == null) {
            return;
        }
        long left = Math.max(end.toEpochMilli(), begunMillis) + CLOCKS_MILLIS - System.currentTimeMillis();
        if (left > 0) {
            lookAfter(left);
        } else if (arrivals.status().nodes().size() <= 1) {
            errors.stopNode(
                    "node " + self + " was to join the cluster "
                            + file.inUse().cluster().clusterName() + " by " + end
                            + ", but has not reached any member; run 'quorate netcheck' to test the network",
                    1);
        }
    }

    private void takeBackThoseWhoDoNotCome() throws ConfigurationException, InterruptedException {
        if (!isForThisNode()) {
            return;
        }
        long next = Long.MAX_VALUE;
        for (var node : NodelistEdit.ends(file.inUse().cluster().document()).entrySet()) {
            long left = node.getValue().toEpochMilli() - System.currentTimeMillis();
            if (left <= 0 && !arrivals.isMember(node.getKey())) { // else it has just come
                departure.takeBack(node.getKey());
                LOG.log(
                        Level.WARNING,
                        "node {0} has neither joined nor confirmed that it has its files; rolling back the join",
                        node.getKey());
            } else {
                next = Math.min(next, Math.max(left, SETTLE_MILLIS));
            }
        }
        if (next < Long.MAX_VALUE) {
            lookAfter(next);
        }
    }
}
