package org.quorate.provisioning.home;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.quorate.support.DurableFiles;

/**
 * The files that a node had before it joined, renamed to {@code NAME.TIME.bak}, and a manifest to restore them if the cluster never admits the
 * node. Every step is durable before the next begins, and can be resumed after a power failure.
 *
 * @param installed whether files of the cluster may be in the home; if not, all files are the node's own
 */
record PreJoinBackup(Path home, boolean installed) {
    private static final Pattern SUFFIX = Pattern.compile("\\.[0-9]+\\.bak");

    /** A manifest is written within this time after its suffix was chosen. */
    private static final int WRITE_SECONDS = 10;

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
        DurableFiles.delete(manifest());
    }

    /** Renames the current files to make room for those of the cluster.
     *
     * @param node the name of this node in the cluster */
    void create(String node) throws IOException {
        if (Files.notExists(manifest())) {
            var suffix = suffix(Instant.now().getEpochSecond());
            DurableFiles.writeLines(manifest(), describe(node, suffix, entry -> Files.exists(entry.current())));
        }
        for (var entry : entries(read(manifest()).get(1))) {
            if (Files.exists(entry.current())) {
                if (Files.exists(entry.backup())) {
                    throw new FileAlreadyExistsException(entry.backup().toString());
                }
                DurableFiles.move(entry.current(), entry.backup());
            }
        }
    }

    /** Returns the name under which the node joined; empty if there is no manifest. */
    Optional<String> node() throws IOException {
        return Files.exists(manifest()) ? Optional.of(read(manifest()).getFirst()) : Optional.empty();
    }

    private static String suffix(long epochSecond) {
        return "." + epochSecond + ".bak";
    }

    /** Returns the lines of a manifest. Releases up to 0.2.0 did not fsync it, so it may be empty or truncated. */
    private List<String> read(Path manifest) throws IOException {
        var text = new String(Files.readAllBytes(manifest), UTF_8);
        var lines = text.lines().toList();
        return text.endsWith("\n")
                        && lines.size() > 1
                        && SUFFIX.matcher(lines.get(1)).matches()
                ? lines
                : reconstruct(Files.getLastModifiedTime(manifest).to(TimeUnit.SECONDS));
    }

    /** Derives a manifest from the backups that were made when it was written. The name of the node is lost. */
    private List<String> reconstruct(long written) {
        for (long time = written + 1; time >= written - WRITE_SECONDS; time--) {
            var lines = describe("", suffix(time), entry -> Files.exists(entry.backup()));
            if (lines.size() > 2) {
                return lines;
            }
        }
        // Without backups, the databases may still be the node's own, and must not be deleted.
        return describe(
                "",
                suffix(written),
                entry -> Files.exists(entry.current()) && !entry.current().startsWith(home.resolve("etc")));
    }

    private List<String> describe(String node, String suffix, Predicate<Entry> existed) {
        var lines = new ArrayList<>(List.of(node, suffix));
        entries(suffix).stream()
                .filter(existed)
                .forEach(entry -> lines.add(home.relativize(entry.current()).toString()));
        return lines;
    }

    /** Restores the backup if there is a manifest. */
    void restore() throws IOException {
        if (Files.exists(manifest())) {
            DurableFiles.move(manifest(), restoreManifest());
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
        var lines = read(restoreManifest());
        DurableFiles.writeLines(
                restoreManifest(), lines); // a damaged one cannot be reconstructed once the backups have moved
        for (var entry : entries(lines.get(1))) {
            if (Files.exists(entry.backup())) {
                DurableFiles.move(entry.backup(), entry.current()); // replaces the file of the cluster
            } else if (installed
                    && !lines.contains(home.relativize(entry.current()).toString())) {
                DurableFiles.delete(entry.current());
            }
        }
        new GuestStaging(home).staged().delete(); // the restored database has the guests
        DurableFiles.delete(restoreManifest());
    }
}
