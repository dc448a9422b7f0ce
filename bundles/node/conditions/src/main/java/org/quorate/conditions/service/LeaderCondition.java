package org.quorate.conditions.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.condition.Condition;
import org.quorate.condition.ClusterSingleton;
import org.quorate.condition.Leadership;
import org.quorate.conditions.election.Election;
import org.quorate.conditions.election.Election.Step;
import org.quorate.conditions.election.Timing;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroups;
import org.quorate.quorum.Quorum;
import org.quorate.support.group.GroupClient;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Runs the {@link Election} and registers the condition {@code leader}. One thread polls and may block; another ends the lease. Neither
 * runs until a bundle tracks the condition.
 */
@Component(service = {})
public final class LeaderCondition {
    private static final Logger LOG = System.getLogger(LeaderCondition.class.getName());
    private static final Timing TIMING = Timing.DEFAULT;
    private static final long TICK_MILLIS = 200;

    private final ScheduledThreadPoolExecutor poller = Supervised.executor(
            Thread.ofPlatform().name("quorate-leader-poll").daemon().factory());
    private final ScheduledThreadPoolExecutor timer = Supervised.executor(
            Thread.ofPlatform().name("quorate-leader-lease").daemon().factory());
    private final Quorum quorum;
    private final TermFiles terms;
    private final GroupClient candidates;
    private final ConditionPublisher publisher;

    private @Nullable Election election;
    private List<ScheduledFuture<?>> schedules = List.of();
    private OptionalLong published = OptionalLong.empty();
    private boolean stopping;

    /** Waits for a bundle that tracks the condition. */
    @Activate
    public LeaderCondition(
            BundleContext context,
            @Reference ClusterTree tree,
            @Reference ProcessGroups groups,
            @Reference Quorum quorum) {
        this.quorum = quorum;
        this.terms = new TermFiles(tree);
        this.candidates = new GroupClient(groups, "quorate-leader") {
            @Override
            public void delivered(GroupMember sender, ByteBuffer message) {
                // The members are the nodes that want to lead. They send nothing.
            }
        };
        this.publisher = new ConditionPublisher(
                context,
                ClusterSingleton.CONDITION_ID,
                List.of(Condition.class, Leadership.class),
                TIMING.stop(),
                this::demandChanged);
        publisher.open();
    }

    private synchronized void demandChanged() {
        if (schedules.isEmpty() && !stopping) {
            schedules = List.of(
                    poller.scheduleWithFixedDelay(this::poll, 0, TIMING.poll().toMillis(), TimeUnit.MILLISECONDS),
                    timer.scheduleWithFixedDelay(this::publish, 0, TICK_MILLIS, TimeUnit.MILLISECONDS));
        }
    }

    private void poll() {
        try {
            long start = System.nanoTime();
            var latest = terms.latest();
            Election core;
            Step step;
            synchronized (this) {
                if (election == null) { // the node id is known once the node has been quorate
                    election = new Election(quorum.status().localNodeId(), TIMING);
                }
                core = election;
                publish();
                step = core.polled(start, latest, candidates.members(), publisher.isIdle());
                publish();
            }
            perform(core, step);
        } catch (TreeException e) {
            LOG.log(Level.DEBUG, "leader election: {0}", e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (isCandidate()) {
            candidates.join();
        } else {
            candidates.leave();
        }
        pauseIfUnused();
    }

    private void perform(Election core, Step step) throws TreeException, InterruptedException {
        switch (step) {
            case Step.None _ -> {}
            case Step.Release(long number) -> terms.release(number);
            case Step.Claim claim -> terms.claim(claim.number()).ifPresent(token -> claimed(core, claim, token));
        }
    }

    private synchronized void claimed(Election core, Step.Claim claim, long token) {
        core.claimed(claim, token, System.nanoTime());
        if (!claim.vacant()) {
            LOG.log(
                    Level.INFO,
                    "leader election: taking over in {0} s, when the previous leader''s lease has expired",
                    TIMING.takeover().toSeconds());
        }
    }

    private synchronized boolean isCandidate() {
        return election != null && election.isCandidate(System.nanoTime());
    }

    private synchronized void pauseIfUnused() {
        if (!publisher.hasDemand() && (election == null || !election.needsPolls()) && !candidates.isActive()) {
            schedules.forEach(schedule -> schedule.cancel(false));
            schedules = List.of();
        }
    }

    private synchronized void publish() {
        if (election == null) {
            return;
        }
        election.want(publisher.hasDemand());
        var token = election.leadership(System.nanoTime());
        if (!token.equals(published)) {
            published = token;
            publisher.set(token.isPresent() ? new HeldTerm(token.getAsLong()) : null);
            LOG.log(
                    Level.INFO,
                    token.isPresent()
                            ? "this node is the leader, with fencing token " + token.getAsLong()
                            : "this node is no longer the leader");
        }
    }

    private synchronized boolean holds(long token) {
        return election != null && election.leadership(System.nanoTime()).equals(OptionalLong.of(token));
    }

    /** Stops the singletons and releases the term, so that the successor need not wait. */
    @Deactivate
    void stop() throws InterruptedException {
        boolean used;
        synchronized (this) {
            stopping = true;
            used = !schedules.isEmpty();
        }
        try {
            publisher.close();
            if (used) {
                poller.execute(this::poll);
            }
            poller.shutdown();
            var _ = poller.awaitTermination(TIMING.poll().toMillis() * 2, TimeUnit.MILLISECONDS);
        } finally {
            poller.shutdownNow();
            timer.shutdownNow();
            candidates.close();
        }
    }

    private final class HeldTerm implements Condition, Leadership {
        private final long token;

        HeldTerm(long token) {
            this.token = token;
        }

        @Override
        public long fencingToken() {
            return token;
        }

        @Override
        public boolean isHeld() {
            return holds(token);
        }
    }
}
