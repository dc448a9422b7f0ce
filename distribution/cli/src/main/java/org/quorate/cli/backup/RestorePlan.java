package org.quorate.cli.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.transfer.Counters;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.PmxcfsLock;

/** Combines an extracted backup with the files of a home that must not go back in time. Changes only the extracted files. */
final class RestorePlan {
    /** What is the same on all nodes of a cluster. */
    private static final List<String> SHARED = List.of(
            "db/config.db",
            "db/history.db",
            "etc/corosync.conf",
            "etc/authkey",
            Snapshot.EXTERNAL_KEY,
            "etc/qdevice",
            "state/rollout");

    /**
     * The directories of corosync's packages, which the home has if {@code etc} is a link to {@code /etc/corosync}. A backup records no
     * owners, so a restored copy would be unreadable for corosync-qnetd. Proxmox VE's files in a linked {@code db} stay too.
     */
    private static final List<String> FOREIGN = List.of(
            "etc/qnetd", "etc/qdevice/net", "etc/uidgid.d", "etc/service.d", "db/backup", "db/" + PmxcfsLock.FILE);

    private static final String VERSION_MARK = "state/tree-version";

    private final Path home;
    private final Path staged;
    private final Optional<ClusterConfig> current;
    private final Optional<ClusterConfig> saved;
    private final List<String> notes = new ArrayList<>();

    RestorePlan(Path home, Path staged) {
        this.home = home;
        this.staged = staged;
        current = configuration(home);
        saved = configuration(staged);
    }

    private static Optional<ClusterConfig> configuration(Path root) {
        try {
            return Optional.of(ClusterConfig.load(root.resolve("etc/corosync.conf")));
        } catch (ConfigurationException _) {
            return Optional.empty(); // a missing or damaged file is a reason to restore
        }
    }

    /** Returns what the operator should know about the result. */
    List<String> notes() {
        return notes;
    }

    private boolean isSameCluster() {
        return current.isPresent()
                && current.map(ClusterConfig::clusterName).equals(saved.map(ClusterConfig::clusterName));
    }

    /** Returns why the backup seems not to belong to this home. */
    Optional<String> mismatch(boolean sharedOnly) throws IOException {
        if (current.isPresent() && !isSameCluster()) {
            return Optional.of("the backup is of "
                    + saved.map(config -> "cluster " + config.clusterName()).orElse("a node without a cluster")
                    + ", but "
                    + home + " belongs to cluster " + current.get().clusterName()
                    + "; use --force to replace it anyway");
        }
        var own = Counters.nodeIds(home.resolve("state"));
        var theirs = Counters.nodeIds(staged.resolve("state"));
        if (!sharedOnly && !own.isEmpty() && !theirs.isEmpty() && Collections.disjoint(own, theirs)) {
            return Optional.of(
                    "the backup is of node " + String.join(", ", theirs) + ", but " + home + " belongs to node "
                            + String.join(", ", own)
                            + "; use --shared to restore only what all nodes share, or --force to replace its identity too");
        }
        return Optional.empty();
    }

    /**
     * Turns the extracted files into the new contents of the home.
     *
     * @param tree the extracted cluster file system
     * @param wholeCluster whether all nodes go back to a backup
     */
    void prepare(Tree tree, boolean wholeCluster, boolean sharedOnly) throws IOException {
        long version = tree.version();
        for (var directory : Snapshot.DIRECTORIES) {
            FileTrees.createPrivate(staged.resolve(directory));
        }
        if (sharedOnly) {
            keepOwnFiles();
        }
        keep("state/rrd");
        for (var name : FOREIGN) {
            FileTrees.delete(staged.resolve(name));
            keep(name);
        }
        Counters.raise(home.resolve("state"), staged.resolve("state"));
        FileTrees.delete(staged.resolve("state/tree-lineage"));
        // The backup of a node that was never admitted must not roll back to files that no longer exist.
        FileTrees.delete(staged.resolve("etc/before-joining"));
        boolean standalone = Files.notExists(staged.resolve("etc/corosync.conf")) && tree.find("corosync.conf") == null;
        if (wholeCluster || standalone) {
            Counters.write(staged.resolve(VERSION_MARK), version);
            return;
        }
        keepNewerConfiguration();
        long reached = Counters.read(home.resolve(VERSION_MARK));
        // Without its own record, the node may have acknowledged any later version.
        Counters.write(
                staged.resolve(VERSION_MARK), isSameCluster() && reached >= version ? reached : Tree.MAX_VERSION);
        notes.add("the node takes the cluster's newer data when it starts, and does not vote with an outdated copy;"
                + " to take the whole cluster back to a backup, restore every node with --cluster");
    }

    private void keepOwnFiles() throws IOException {
        var archived = FileTrees.createPrivate(staged.resolve("archived"));
        for (var directory : Snapshot.DIRECTORIES) {
            Files.move(staged.resolve(directory), archived.resolve(directory));
            FileTrees.createPrivate(staged.resolve(directory));
            if (!directory.equals("db")) {
                FileTrees.mirror(home.resolve(directory), staged.resolve(directory));
            }
        }
        var shared = new ArrayList<>(SHARED);
        keyInEtc(saved).ifPresent(shared::add);
        for (var name : shared) {
            if (Files.exists(archived.resolve(name))) {
                FileTrees.copy(archived.resolve(name), staged.resolve(name));
            }
        }
        FileTrees.delete(archived);
    }

    /** Returns the path below the home of a {@code totem.keyfile} that is directly in {@code etc}. */
    private static Optional<String> keyInEtc(Optional<ClusterConfig> config) {
        return config.map(found -> found.totem().options().get("keyfile"))
                .map(file -> "etc/" + Path.of(file).getFileName());
    }

    /** The living cluster may have changed its addresses or its key since the backup. */
    private void keepNewerConfiguration() throws IOException {
        if (isSameCluster() && current.orElseThrow().isNewerThan(saved.orElseThrow())) {
            keep("etc/corosync.conf");
            keep(keyInEtc(current).orElse("etc/authkey"));
            notes.add("etc/corosync.conf and its key are kept, because config_version "
                    + current.orElseThrow().configVersion() + " is newer than the backup's "
                    + saved.orElseThrow().configVersion());
        }
    }

    private void keep(String name) throws IOException {
        if (Files.exists(home.resolve(name))) {
            FileTrees.createPrivate(FileTrees.parent(staged.resolve(name)));
            FileTrees.copy(home.resolve(name), staged.resolve(name));
        }
    }
}
