package org.quorate.config.replicated;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.node.mode.PassiveMode;
import org.quorate.ring.ClusterReload;

/**
 * Puts a new {@code corosync.conf} into effect in step with the corosync daemons of the cluster, as pmxcfs does: every node writes the
 * file, and the node that made the change requests the reload one second later. Not thread safe.
 */
final class Rollout {
    /** The time that the other nodes get to write their files. */
    static final Duration RELOAD_DELAY = Duration.ofSeconds(1);

    private static final System.Logger LOG = System.getLogger(Rollout.class.getName());
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int POLLS_BEFORE_WARNING = 50;

    private final ActiveConfiguration configuration;
    private final ClusterReload cluster;
    private final BiConsumer<Duration, Runnable> scheduler;
    private final Outcome outcome;

    /** Counts the accepted files; tasks for an earlier one do nothing. */
    private long generation;

    /** Receives what became of a file that was accepted. */
    interface Outcome {
        void used();

        void refused(ConfigurationException reason);
    }

    /** @param scheduler runs a task after a delay, on the thread that calls {@link #begin} */
    Rollout(
            ActiveConfiguration configuration,
            ClusterReload cluster,
            BiConsumer<Duration, Runnable> scheduler,
            Outcome outcome) {
        this.configuration = configuration;
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.outcome = outcome;
    }

    /**
     * Writes the file, and uses it at once or when the corosync members reload.
     *
     * @param editedHere whether this node made the change
     * @return false if its version is not higher than that of the node's file
     * @throws ConfigurationException if this node cannot use it; no reload is requested then
     */
    boolean begin(String text, String name, boolean editedHere) throws ConfigurationException {
        ClusterConfig next;
        try {
            next = ClusterConfig.parse(text, name);
        } catch (ConfigurationException _) {
            return configuration.replace(text, name); // rejects it, and keeps the problems for config:status
        }
        long version = next.configVersion();
        // A new node can end the quorum, and the addnode of Proxmox VE has yet to release its lock.
        boolean delayed = PassiveMode.isBelowProxmox()
                && next.nodes().size() > configuration.cluster().nodes().size();
        boolean waits = delayed || cluster.mustAwaitReload(version);
        if (!(waits ? configuration.stage(text, name) : configuration.replace(text, name))) {
            return false;
        }
        long current = ++generation;
        if (editedHere) {
            scheduler.accept(RELOAD_DELAY, () -> requestReload(current));
        }
        if (waits) {
            scheduler.accept(delayed ? RELOAD_DELAY : POLL, () -> poll(current, version, 1));
        } else {
            outcome.used();
        }
        return true;
    }

    /** The editor of a later file requests its reload itself; an earlier request could reach nodes that have not written it yet. */
    private void requestReload(long file) {
        if (file == generation && cluster.hasCorosyncMembers()) {
            LOG.log(Level.INFO, "corosync.conf was changed on this node; requesting a reload from all members");
            cluster.reload();
        }
    }

    /** Also ends the wait if the corosync members have left, or have reloaded before this node had the file. */
    private void poll(long file, long version, int polls) {
        if (file != generation) {
            return;
        }
        if (!isInUse(version) && cluster.mustAwaitReload(version)) {
            if (polls == POLLS_BEFORE_WARNING) {
                LOG.log(
                        Level.WARNING,
                        "corosync.conf: version {0} is not in use, because the corosync members have not reloaded it; check that"
                                + " they have the file, then run corosync-cfgtool -R",
                        Long.toUnsignedString(version));
            }
            scheduler.accept(POLL, () -> poll(file, version, polls + 1));
            return;
        }
        try {
            if (!isInUse(version)) {
                configuration.reload();
            }
            outcome.used();
        } catch (ConfigurationException e) {
            outcome.refused(e);
        }
    }

    private boolean isInUse(long version) {
        return Long.compareUnsigned(configuration.cluster().configVersion(), version) >= 0;
    }
}
