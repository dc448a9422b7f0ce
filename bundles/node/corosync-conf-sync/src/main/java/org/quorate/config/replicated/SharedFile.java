package org.quorate.config.replicated;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.Problem;
import org.quorate.node.mode.PassiveMode;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** {@code corosync.conf} in the tree, changed by one node at a time, under the lock that Proxmox VE's tools take for it. */
final class SharedFile {
    static final String FILE = "corosync.conf";
    private static final String NAME = "corosync.conf in the cluster file system";
    private static final String LOCK = "file-corosync_conf";

    /** Whoever holds it writes one file. */
    private static final Duration LOCK_PATIENCE = Duration.ofSeconds(10);

    private static final long USE_NANOS = TimeUnit.SECONDS.toNanos(20);

    private static final long RETRY_MILLIS = 100;

    private final ClusterTree tree;
    private final NodeFolders folders;
    private final ServiceHosts hosts;
    private final OwnWrites ownWrites;
    private volatile ActiveConfiguration configuration;

    /** What is to be done with the present file. */
    interface Edit {
        /** The same file if nothing is to be done. */
        CorosyncConf of(CorosyncConf file) throws ConfigurationException;
    }

    SharedFile(
            ClusterTree tree,
            NodeFolders folders,
            ServiceHosts hosts,
            OwnWrites ownWrites,
            ActiveConfiguration configuration) {
        this.tree = tree;
        this.folders = folders;
        this.hosts = hosts;
        this.ownWrites = ownWrites;
        this.configuration = configuration;
    }

    /** Another file is in use. */
    void use(ActiveConfiguration next) {
        configuration = next;
        lookAgain();
    }

    /** What this node uses. */
    ActiveConfiguration inUse() {
        return configuration;
    }

    ClusterConfig change(Edit edit) throws ConfigurationException, InterruptedException {
        return change(edit, () -> {});
    }

    /** Returns when this node uses the change. */
    ClusterConfig change(Edit edit, Runnable whenWritten) throws ConfigurationException, InterruptedException {
        try (var _ = lock()) {
            return changeLocked(edit, whenWritten);
        }
    }

    /** As {@link #change}, for a caller that holds the {@link #lock}. */
    ClusterConfig changeLocked(Edit edit, Runnable whenWritten) throws ConfigurationException, InterruptedException {
        var present = present();
        var next = edit.of(present);
        if (next == present) {
            return configuration.cluster();
        }
        long version = ClusterConfig.of(next).configVersion();
        check(next);
        write(next);
        whenWritten.run();
        await(
                "version " + version + " was written but is not active yet",
                () -> Long.compareUnsigned(configuration.cluster().configVersion(), version) >= 0);
        return configuration.cluster();
    }

    /** Waits until the cluster file system accepts changes, which it does a moment after quorum has returned. */
    void awaitWritable() throws ConfigurationException, InterruptedException {
        long deadline = System.nanoTime() + USE_NANOS;
        while (true) {
            try {
                ClusterTree.await(tree.sync());
                return;
            } catch (TreeException e) {
                if (System.nanoTime() - deadline >= 0) {
                    throw refused("cannot be written: " + e.getMessage(), "see 'pvecm explain'");
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    /** Takes the lock that protects the file. */
    ClusterLock lock() throws ConfigurationException, InterruptedException {
        return lock("see 'pvecm explain'");
    }

    /** Takes the lock; the argument is the advice for an operator whose node has no quorum. */
    ClusterLock lock(String withoutQuorum) throws ConfigurationException, InterruptedException {
        try {
            return tree.lock(LOCK, LOCK_PATIENCE);
        } catch (TreeException e) {
            throw lockFailure(e, withoutQuorum);
        }
    }

    static ConfigurationException lockFailure(TreeException cause, String withoutQuorum) {
        // The error code does not distinguish missing quorum from other refusals.
        return String.valueOf(cause.getMessage()).contains("no quorum")
                ? refused("cannot be changed: this node has no quorum", withoutQuorum)
                : refused("cannot be changed: " + cause.getMessage(), "");
    }

    /** That of the tree, if there is one that is good and newer: what a node uses may have been changed without a new version. */
    CorosyncConf present() {
        return presentConfiguration().document();
    }

    /** Returns {@link #present} in its parsed form. */
    ClusterConfig presentConfiguration() {
        var own = configuration.cluster();
        return shared().filter(shared -> shared.isNewerThan(own)).orElse(own);
    }

    /** Returns the replicated file; empty if it is missing or invalid. */
    Optional<ClusterConfig> shared() {
        try {
            return Optional.of(parse(tree.content(FILE)));
        } catch (TreeException | ConfigurationException e) {
            return Optional.empty();
        }
    }

    /** Whether the cluster can go to it while it runs. */
    void check(CorosyncConf next) throws ConfigurationException {
        check(next, NAME);
    }

    /** Checks an operator's file, which must have a higher version than the present one. */
    ClusterConfig checkSuccessor(CorosyncConf next) throws ConfigurationException {
        check(next, next.fileName());
        var parsed = ClusterConfig.of(next);
        var present = presentConfiguration();
        if (!parsed.isNewerThan(present)) {
            throw new ConfigurationException(List.of(new Problem(
                    next.fileName(),
                    0,
                    "totem.config_version",
                    Long.toUnsignedString(parsed.configVersion()),
                    "must be higher than the present version " + Long.toUnsignedString(present.configVersion()),
                    "increase it")));
        }
        return parsed;
    }

    private void check(CorosyncConf next, String name) throws ConfigurationException {
        if (configuration.isOnTrial()) {
            throw refused(
                    "cannot be changed while a change awaits confirmation",
                    "run '%1$s config confirm' or '%1$s config revert' first".formatted(PassiveMode.pvecm()));
        }
        DiskVoters.checkUnchanged(configuration.cluster(), ClusterConfig.of(next));
        hosts.checkKept(presentConfiguration(), ClusterConfig.of(next));
        if (ClusterConfig.of(next).totem().options().containsKey("key")) {
            throw refused(
                    "would expose the cluster key to every reader of the cluster file system",
                    "move the key to a separate file; see keyfile in corosync.conf(5)");
        }
        try {
            var file = Files.createTempFile("corosync", ".conf");
            try {
                Files.writeString(file, next.text());
                configuration.plan(file);
            } catch (ConfigurationException e) {
                throw new ConfigurationException(e.problems().stream()
                        .map(problem -> renamed(problem, name))
                        .toList());
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw refused("cannot be checked: " + e.getMessage(), "free space in the temporary directory");
        }
    }

    /** Writes a file without checking that this node can use it. The caller holds the {@link #lock}. */
    void write(CorosyncConf file) throws ConfigurationException, InterruptedException {
        try {
            for (var node : ClusterConfig.of(file).nodes()) {
                folders.make(node.name());
            }
            ownWrites.write(tree, file.text());
        } catch (TreeException e) {
            throw refused("cannot be written: " + e.getMessage(), "");
        }
    }

    // ---- the file of a node that is alone in its cluster

    /**
     * Puts the node's own file there, where administrators look for it, from the beginning and after a change of the node's own.
     *
     * @throws ConfigurationException if that is not possible yet
     */
    void publish() throws ConfigurationException, InterruptedException {
        if (mustPublish()) {
            try (var _ = lock()) {
                if (mustPublish()) {
                    write(configuration.cluster().document());
                }
            }
        }
    }

    /** A file with the key in it stays with the node. */
    private boolean mustPublish() {
        var own = configuration.cluster();
        return own.nodes().size() == 1
                && !configuration.isOnTrial()
                && !own.totem().options().containsKey("key")
                && Long.compareUnsigned(own.configVersion(), sharedVersion()) > 0;
    }

    /** 0 if there is none; one that cannot be read is somebody's, who is told so. */
    private long sharedVersion() {
        try {
            byte[] content = tree.content(FILE);
            return content.length == 0 ? 0 : parse(content).configVersion();
        } catch (TreeException e) {
            return 0;
        } catch (ConfigurationException e) {
            return -1;
        }
    }

    private static ClusterConfig parse(byte[] content) throws ConfigurationException {
        return ClusterConfig.parse(new String(content, StandardCharsets.UTF_8), NAME);
    }

    // ---- waiting

    /** Something has changed that somebody may wait for. */
    synchronized void lookAgain() {
        notifyAll();
    }

    /** Looks after each change of configuration and count. */
    synchronized void await(String ifNot, BooleanSupplier condition)
            throws ConfigurationException, InterruptedException {
        long deadline = System.nanoTime() + USE_NANOS;
        while (!condition.getAsBoolean()) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0) {
                throw refused(ifNot, "see 'quorate config status' on each node");
            }
            wait(left);
        }
    }

    private static Problem renamed(Problem problem, String name) {
        return new Problem(name, problem.line(), problem.key(), problem.found(), problem.message(), problem.nextStep());
    }

    static ConfigurationException refused(String why, String nextStep) {
        return new ConfigurationException(List.of(new Problem(NAME, 0, "", "", why, nextStep)));
    }
}
