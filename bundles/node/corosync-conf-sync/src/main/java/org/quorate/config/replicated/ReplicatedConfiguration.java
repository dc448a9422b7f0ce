package org.quorate.config.replicated;

import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.FormerNames;
import org.quorate.config.catchup.Removal;
import org.quorate.config.readdress.Provisional;
import org.quorate.config.ring.RingExit;
import org.quorate.node.FatalErrors;
import org.quorate.ring.ClusterReload;
import org.quorate.status.ClusterLog;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/**
 * Uses the {@code corosync.conf} of the tree if its version is higher than that in use. A node that such a file no longer lists
 * was removed from the cluster, and stops.
 */
@Component(
        service = {},
        immediate = true)
public final class ReplicatedConfiguration {
    private static final System.Logger LOG = System.getLogger(ReplicatedConfiguration.class.getName());

    private static final String NAME = "corosync.conf in the cluster file system";

    /** The write that removes a running node may need that node's confirmation, so it does not stop at once. */
    private static final Duration STOP_DELAY = Duration.ofSeconds(2);

    /** An older file is visible for a moment during a synchronization or a merge. It is reported if it stays this long. */
    private static final Duration OUTDATED_DELAY = Duration.ofSeconds(10);

    private final ClusterTree tree;
    private final ActiveConfiguration configuration;
    private final FatalErrors errors;
    private final OwnWrites ownWrites;
    private final TreeWatch watch;
    private final Report report = new Report();
    private final Rollout rollout;
    private final ScheduledExecutorService worker;
    private final AtomicBoolean waiting = new AtomicBoolean();
    private volatile @Nullable ClusterLog log;

    // Of the worker.

    /** What was seen last; it is not judged again. */
    private byte[] seen = {};

    /** What became of it, if there was no log yet to tell it in. */
    private @Nullable Runnable untold;

    /** Looks at what is there now, and at each change. */
    @Activate
    public ReplicatedConfiguration(
            @Reference ClusterTree tree,
            @Reference ActiveConfiguration configuration,
            @Reference FatalErrors errors,
            @Reference ClusterReload reload,
            @Reference OwnWrites ownWrites) {
        this(
                tree,
                configuration,
                errors,
                reload,
                ownWrites,
                Supervised.executor(
                        Thread.ofVirtual().name("quorate-configuration").factory()));
    }

    ReplicatedConfiguration(
            ClusterTree tree,
            ActiveConfiguration configuration,
            FatalErrors errors,
            ClusterReload reload,
            OwnWrites ownWrites,
            ScheduledExecutorService worker) {
        this.worker = worker;
        this.tree = tree;
        this.errors = errors;
        this.configuration = configuration;
        this.ownWrites = ownWrites;
        this.rollout = new Rollout(configuration, reload, this::schedule, report);
        this.watch = tree.watch(SharedFile.FILE, this::lookLater);
        lookLater();
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindLog(ClusterLog service) {
        log = service;
        worker.execute(this::tellLate);
    }

    void unbindLog(ClusterLog service) {
        log = log == service ? null : log;
    }

    @Deactivate
    void close() {
        watch.close();
        worker.shutdownNow();
    }

    /** However many changes come meanwhile, one more look sees them all. */
    private void lookLater() {
        if (waiting.compareAndSet(false, true)) {
            worker.execute(this::look);
        }
    }

    private void look() {
        waiting.set(false);
        byte[] content;
        boolean editedHere;
        try {
            var entry = tree.entry(SharedFile.FILE);
            content = tree.content(entry.inode());
            editedHere = tree.writer(entry.inode())
                    .equals(OptionalInt.of(configuration.members().localNodeId()));
        } catch (TreeException e) {
            LOG.log(Level.DEBUG, "{0}: {1}", NAME, e.getMessage());
            return; // there is none, or not yet
        }
        if (content.length > 0 && !Arrays.equals(content, seen)) {
            ownWrites.awaitCompletion();
            boolean first = seen.length == 0;
            seen = content;
            var text = new String(content, StandardCharsets.UTF_8);
            if (!ownWrites.isExpectedRemoval(text) && !stopIfRemoved(text, first)) {
                use(text, editedHere);
            }
        }
    }

    /** Returns whether the file removes this node, which then stops: at once if it is starting, otherwise after a delay. */
    private boolean stopIfRemoved(String text, boolean starting) {
        ClusterConfig shared;
        try {
            shared = ClusterConfig.parse(text, NAME);
        } catch (ConfigurationException e) {
            return false; // told when it is to be used
        }
        var self = configuration.members().local().name();
        if (starting
                && shared.isNewerThan(configuration.cluster())
                && !shared.nodes().isEmpty()
                && !FormerNames.of(shared.document()).contains(self)
                && shared.nodes().stream().noneMatch(node -> node.name().equals(self))) {
            stopUnlessSuperseded(shared);
            return true;
        }
        if (Removal.removes(configuration.cluster(), shared, self)) {
            schedule(STOP_DELAY, () -> stopUnlessSuperseded(shared));
            return true;
        }
        return false;
    }

    private void stopUnlessSuperseded(ClusterConfig removing) {
        if (removing.isNewerThan(configuration.cluster())) {
            RingExit.leaveOrStop(errors, configuration.members().removal(NAME, removing.configVersion()), 2);
        }
    }

    private void reportNotNewer(String text) throws ConfigurationException {
        var content = seen;
        Runnable warning = () -> {
            if (Arrays.equals(content, seen)
                    && !Provisional.is(configuration.cluster().document())) {
                LOG.log(
                        Level.WARNING,
                        "{0}: ignored, because its config_version is not higher than the active version {1}; increase it",
                        NAME,
                        version());
                if (Splits.isCurrent(tree)) {
                    tellAll(
                            ClusterLog.ERROR,
                            NAME + ": ignored, because this node has config_version " + version()
                                    + "; see 'quorate doctor'");
                }
            }
        };
        if (configuration.cluster().isNewerThan(ClusterConfig.parse(text, NAME))) {
            schedule(OUTDATED_DELAY, warning);
        } else {
            warning.run();
        }
    }

    private void use(String text, boolean editedHere) {
        try {
            if (!rollout.begin(text, NAME, editedHere)
                    && !text.equals(configuration.cluster().document().text())) {
                reportNotNewer(text);
            }
        } catch (ConfigurationException e) {
            report.refused(e);
        }
    }

    /** Logs what became of a file. */
    private final class Report implements Rollout.Outcome {
        @Override
        public void used() {
            tellAll(ClusterLog.INFO, NAME + ": version " + version() + " is used");
        }

        @Override
        public void refused(ConfigurationException reason) {
            reason.problems().forEach(problem -> LOG.log(Level.ERROR, problem.toString()));
            LOG.log(Level.ERROR, "{0}: ignored; the previous configuration stays active", NAME);
            tellAll(
                    ClusterLog.ERROR,
                    "not used, version " + version() + " stays: "
                            + reason.problems().getFirst());
        }
    }

    private void schedule(Duration delay, Runnable task) {
        if (!worker.isShutdown()) {
            var _ = worker.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private String version() {
        return Long.toUnsignedString(configuration.cluster().configVersion());
    }

    /** Whether a node follows is of interest on all. */
    private void tellAll(int priority, String message) {
        var cluster = log;
        untold = cluster == null ? () -> tellAll(priority, message) : null;
        if (cluster != null) {
            cluster.log(priority, "root", "config", message);
        }
    }

    private void tellLate() {
        var late = untold;
        if (late != null) {
            late.run();
        }
    }
}
