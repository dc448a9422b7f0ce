package org.quorate.provisioning.home;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The files that a node had before it joined, renamed to {@code NAME.TIME.bak}, and a manifest to restore them if the cluster never admits the node. Every step can be resumed after a power failure. */
record PreJoinBackup(Path home) {
    /** SQLite's companion files, which move with their database. */
    private static final List<String> COMPANIONS = List.of("", "-wal", "-shm");

    /** A file and its backup. */
    private record Entry(Path current, Path backup) {}

    /** The manifest: the node name, the backup suffix, and then each file that existed, one per line. */
    private Path manifest() {
        return home.resolve("etc/before-joining");
    }

    /** The name of the manifest during a restore. */
    private Path restoreManifest() {
        return home.resolve("etc/returning");
    }

    private List<Entry> entries(String suffix) {
        var entries = new ArrayList<Entry>();
        for (var name : List.of(
                "etc/corosync.conf",
                "etc/authkey",
                "db/config.db",
                "db/history.db",
                "state/tree-version",
                "state/tree-lineage")) {
            COMPANIONS.forEach(
                    part -> entries.add(new Entry(home.resolve(name + part), home.resolve(name + suffix + part))));
        }
        return entries;
    }

    /** Deletes the manifest. The backups remain, but are no longer restored automatically. */
    void discardManifest() throws IOException {
        Files.deleteIfExists(manifest());
    }

    /** Renames the current files to make room for those of the cluster.
     *
     * @param node the name of this node in the cluster */
    void create(String node) throws IOException {
        if (Files.notExists(manifest())) {
            var lines = new ArrayList<>(List.of(node, "." + Instant.now().getEpochSecond() + ".bak"));
            for (var entry : entries("")) {
                if (Files.exists(entry.current())) {
                    lines.add(home.relativize(entry.current()).toString());
                }
            }
            Files.move(Files.write(home.resolve("etc/before-joining.new"), lines), manifest(), ATOMIC_MOVE);
        }
        for (var entry : entries(Files.readAllLines(manifest()).get(1))) {
            if (Files.exists(entry.current())) {
                Files.move(entry.current(), entry.backup());
            }
        }
    }

    /** Returns the name under which the node joined; empty if there is no manifest. */
    Optional<String> node() throws IOException {
        return Files.exists(manifest())
                ? Optional.of(Files.readAllLines(manifest()).getFirst())
                : Optional.empty();
    }

    /** Restores the backup if there is a manifest. */
    void restore() throws IOException {
        if (Files.exists(manifest())) {
            Files.move(manifest(), restoreManifest(), ATOMIC_MOVE);
            resumeRestore();
        }
    }

    boolean isRestoring() {
        return Files.exists(restoreManifest());
    }

    /** Completes an interrupted restore. The files of the cluster are deleted, because its members have copies. */
    void resumeRestore() throws IOException {
        if (!isRestoring()) {
            return;
        }
        var lines = Files.readAllLines(restoreManifest());
        for (var entry : entries(lines.get(1))) {
            if (Files.exists(entry.backup())) {
                Files.move(entry.backup(), entry.current(), ATOMIC_MOVE); // replaces the file of the cluster
            } else if (!lines.contains(home.relativize(entry.current()).toString())) {
                Files.deleteIfExists(entry.current());
            }
        }
        Files.delete(restoreManifest());
    }
}
