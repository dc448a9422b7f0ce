package org.quorate.plugins.cluster;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.quorate.group.ProcessGroups;
import org.quorate.input.Excerpt;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.LocalPlugins;
import org.quorate.plugins.rollout.Agent;
import org.quorate.plugins.rollout.Answer;
import org.quorate.plugins.rollout.Answer.Stage;
import org.quorate.plugins.rollout.Artifact;
import org.quorate.plugins.rollout.ClusterView;
import org.quorate.plugins.rollout.Entry;
import org.quorate.plugins.rollout.PluginState;
import org.quorate.plugins.rollout.Report;
import org.quorate.plugins.rollout.Trial;

/** Runs this node's {@link Agent} and transfers, and keeps its report current. Thread safe. */
final class Participant implements RolloutGroup.Receiver {
    /** The pause before each chunk, which leaves the ring to other senders. */
    private static final long PACE_MILLIS = 4;

    private static final int MAX_DETAIL_CHARS = 1000;
    private static final Logger LOG = System.getLogger(Participant.class.getName());

    private record Results(Answer answer, Map<String, String> failures) {}

    private final int self;
    private final LocalPlugins local;
    private final JarStore store;
    private final CommittedState committed;
    private final ActionRunner runner;
    private final Function<Map<Integer, Report>, ClusterView> views;
    private final RolloutGroup group;
    private final Transfers transfers;
    private final Agent agent = new Agent();
    private final PeriodicTask exchange = new PeriodicTask("quorate-rollout-exchange", this::exchange);
    private final PeriodicTask worker = new PeriodicTask("quorate-rollout-agent", this::work);

    private volatile Results results = new Results(Answer.NONE, Map.of());
    private volatile Optional<Trial> trial = Optional.empty();
    private volatile boolean closed;
    private volatile List<Runnable> unsubscribe = List.of();

    /** Guarded by this. The JAR that this node is about to offer, which must not be pruned. */
    private String pinned = "";

    private String unreadable = "";

    Participant(
            int self,
            LocalPlugins local,
            JarStore store,
            CommittedState committed,
            ActionRunner runner,
            ProcessGroups groups,
            Function<Map<Integer, Report>, ClusterView> views) {
        this.self = self;
        this.local = local;
        this.store = store;
        this.committed = committed;
        this.runner = runner;
        this.views = views;
        this.group = new RolloutGroup(groups, this);
        this.transfers = new Transfers(store, group);
    }

    static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    void start() {
        unsubscribe = List.of(committed.watch(this::reportsChanged)::close, local.watch(this::reportsChanged));
        reportsChanged();
    }

    void close() {
        closed = true;
        unsubscribe.forEach(Runnable::run);
        worker.stop();
        exchange.stop();
        group.close();
    }

    boolean isClosed() {
        return closed;
    }

    /** Publishes the trial that this node coordinates, or withdraws it. */
    void coordinate(Optional<Trial> next) {
        if (!next.equals(trial)) {
            trial = next;
            reportsChanged();
        }
    }

    /** Protects one JAR from being pruned; an empty digest ends the protection. */
    synchronized void pin(String sha256) {
        pinned = sha256;
        reportsChanged();
    }

    Map<Integer, Report> departed() {
        return group.departed();
    }

    ClusterView view() {
        var reports = group.reports();
        var latest = results; // before the plugins, so that the answer is never newer than their state
        var own = trial;
        var plugins = local.list().stream()
                .map(plugin -> new PluginState(
                        plugin.name(),
                        plugin.version(),
                        plugin.sha256(),
                        plugin.state(),
                        plugin.source(),
                        Excerpt.of(plugin.detail(), MAX_DETAIL_CHARS),
                        plugin.singletons()))
                .toList();
        reports.remove(self);
        var current = own.or(() -> reports.values().stream()
                .flatMap(report -> report.trial().stream())
                .findFirst());
        var digest = Artifact.digestOf(current.flatMap(Trial::target));
        var answer = transfers
                .problem(digest)
                .flatMap(problem -> current.map(failed -> new Answer(failed.id(), Stage.FAILED, problem)))
                .orElse(latest.answer());
        reports.put(
                self,
                new Report(
                        local.isSafeMode(),
                        plugins,
                        store.digests(),
                        latest.failures(),
                        own,
                        answer,
                        transfers.percent(digest),
                        true));
        return views.apply(reports);
    }

    /** Returns whether a report or a transfer is outstanding. */
    private boolean exchange() {
        if (closed) {
            return false;
        }
        var view = view();
        boolean unsent = group.publish(view.own());
        Map<String, Entry> entries;
        try {
            entries = committed.read();
        } catch (PluginException _) {
            entries = Map.of(); // the worker logs this
        }
        synchronized (transfers) {
            boolean wasFetching = transfers.isFetching(); // the report above may show a transfer that is cancelled now
            transfers.fetch(now(), view.needed(entries), view::holders);
            return unsent || wasFetching || transfers.isFetching();
        }
    }

    /** Returns whether the agent has unfinished work. */
    private boolean work() {
        try {
            while (!closed && step()) {
                unreadable = "";
                exchange.wake();
            }
            return !agent.isIdle();
        } catch (PluginException e) {
            if (!unreadable.equals(e.getMessage())) {
                unreadable = String.valueOf(e.getMessage());
                LOG.log(Level.WARNING, "plugins stay as they are: {0}", unreadable);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    private boolean step() throws PluginException, InterruptedException {
        var view = view();
        var next = agent.next(now(), view, committed.read(), runner.unconfirmed());
        publishResults();
        if (next.isEmpty()) {
            return false;
        }
        var action = next.get();
        if (action instanceof Agent.Prune(var sha256)) {
            synchronized (this) {
                if (sha256.equals(pinned)) {
                    return false;
                }
                runner.run(action)
                        .ifPresent(problem -> LOG.log(Level.WARNING, "cannot delete an old plugin JAR: {0}", problem));
            }
            return true;
        }
        var problem = runner.run(action);
        agent.finished(now(), action, problem);
        publishResults();
        return true;
    }

    private void publishResults() {
        var latest = new Results(agent.answer(), agent.failures());
        if (!latest.equals(results)) {
            results = latest;
            exchange.wake();
        }
    }

    @Override
    public void reportsChanged() {
        exchange.wake();
        worker.wake();
    }

    @Override
    public void requested(Transfers.ChunkId chunk, int source) {
        if (source == self) {
            exchange.execute(PACE_MILLIS, () -> {
                synchronized (transfers) {
                    transfers.serve(now(), chunk);
                }
                if (!store.has(chunk.sha256())) {
                    reportsChanged(); // a corrupt JAR was deleted
                }
            });
        }
    }

    /** Writes on the group's thread, so that chunks do not pile up in a second queue. */
    @Override
    public void received(Transfers.ChunkId chunk, byte[] data) {
        synchronized (transfers) {
            if (transfers.received(now(), chunk, data)) {
                reportsChanged();
            }
        }
    }
}
