package org.quorate.settings.replicated;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.gate.HealthGate;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Passes each change of the settings of an installed plugin through the health gate, and publishes the {@link Verdict}. Thread safe. */
@Component(service = SettingsTrials.class, immediate = true)
public final class SettingsTrials {
    private static final System.Logger LOG = System.getLogger(SettingsTrials.class.getName());

    /** Stores a change that has passed. */
    interface Commit {
        void run() throws BadSettingsException, TreeException, InterruptedException;
    }

    private final PluginSettings plugins;
    private final HealthGate gate;
    private final Refresher worker = new Refresher("quorate-settings-gate", this::work);

    /** Held for a whole trial. The gate's thread needs the monitor of {@link #plugins}, so that must not be held with it. */
    private final ReentrantLock trial = new ReentrantLock();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable ClusterTree tree;

    // Guarded by this.
    private @Nullable ClusterStatus status;
    private @Nullable Verdict published;
    private boolean closed;

    /** Called by the component runtime. */
    @Activate
    public SettingsTrials(@Reference PluginSettings plugins, @Reference HealthGate gate) {
        this.plugins = plugins;
        this.gate = gate;
        plugins.gateWith(Optional.of(worker));
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    synchronized void bindStatus(ClusterStatus service) {
        status = service;
        published = null;
        worker.run();
    }

    synchronized void unbindStatus(ClusterStatus service) {
        status = status == service ? null : status;
    }

    @Deactivate
    void close() {
        plugins.gateWith(Optional.empty());
        worker.close();
        synchronized (this) {
            closed = true;
            if (status != null && published != null) {
                status.put(Verdict.KEY, new byte[0]);
            }
        }
    }

    /**
     * Tests a change on this node before any other node sees it, and then commits it.
     *
     * @param edit changes the content of the PID's files
     * @return why the gate has refused it
     */
    Optional<String> testAndCommit(String pid, UnaryOperator<Map<String, String>> edit, Commit commit)
            throws BadSettingsException, TreeException, InterruptedException, IOException {
        trial.lockInterruptibly();
        try {
            plugins.refresh();
            var content = edit.apply(plugins.ask(admission -> admission.latest(pid)));
            var refusal = test(pid, content);
            if (refusal.isEmpty()) {
                commit.run();
                plugins.change(admission -> admission.admit(pid, content));
            }
            return refusal;
        } finally {
            plugins.change(admission -> admission.endTrial(pid));
            trial.unlock();
        }
    }

    /** Leaves the content on trial if it passes. */
    private Optional<String> test(String pid, Map<String, String> content) throws InterruptedException, IOException {
        Runnable apply = () -> plugins.change(admission -> admission.beginTrial(pid, content));
        if (!plugins.wouldChange(pid, content)) {
            apply.run();
            return Optional.empty();
        }
        return gate.reconfigure(plugins.users(pid), apply, () -> plugins.change(admission -> admission.endTrial(pid)));
    }

    /** Reads the files, and decides on a pending change before it returns. */
    void decideNow() {
        plugins.refresh();
        work();
    }

    private void work() {
        trial.lock();
        try {
            plugins.ask(Admission::nextPending).ifPresent(next -> decide(next.getKey(), next.getValue()));
        } finally {
            trial.unlock();
        }
        plugins.verdict().ifPresent(this::publish);
    }

    private void decide(String pid, Map<String, String> content) {
        try {
            // The return from a change that another node has refused is not tested, so that all nodes have the same
            // settings.
            boolean restored = plugins.ask(admission -> admission.isPrevious(pid, content)) && isBeingRestored(pid);
            var refusal = restored ? Optional.<String>empty() : test(pid, content);
            plugins.change(admission -> refusal.ifPresentOrElse(
                    reason -> admission.refuse(pid, content, reason), () -> admission.admit(pid, content)));
        } catch (IOException | IllegalStateException | InterruptedException e) {
            LOG.log(
                    Level.WARNING,
                    "the settings of {0} were not tested ({1}); the previous ones stay active for now",
                    pid,
                    e.getMessage());
            if (plugins.ask(admission -> admission.isOnTrial(pid))) {
                plugins.change(admission -> admission.endTrial(pid));
            }
        }
    }

    private boolean isBeingRestored(String pid) {
        var current = tree;
        return current != null && current.has(GatedUpdate.restoreMarker(pid));
    }

    private synchronized void publish(Verdict verdict) {
        if (status != null && !closed && !verdict.equals(published)) {
            status.put(Verdict.KEY, verdict.encode());
            published = verdict;
        }
    }
}
