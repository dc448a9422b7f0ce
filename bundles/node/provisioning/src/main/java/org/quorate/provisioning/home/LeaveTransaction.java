package org.quorate.provisioning.home;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.input.IoErrors;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.spi.store.StoreException;
import org.quorate.support.DurableFiles;

/**
 * Turns the home of a cluster member into that of a standalone node. Every step can be repeated, and {@code pvecm leave} as well as a
 * starting node continue after an interruption. Nothing is deleted: the cluster's files move to a backup directory.
 *
 * <p>The marker {@code etc/leaving} records the decision to leave. It becomes {@code etc/left} when the new database is complete, and is
 * deleted when that database is in place. It has two lines: the name of the node, and that of the backup directory.
 */
public record LeaveTransaction(Path home) {
    private static final String BEFORE = "before.db";
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern(
                    "'left-'yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** The files of the cluster in a home. SQLite's logs move with their databases. */
    private static final List<String> CLUSTER_FILES = List.of(
            "etc/corosync.conf",
            "etc/authkey",
            "etc/qdevice",
            "etc/before-joining",
            "db/config.db",
            "db/config.db-wal",
            "db/config.db-shm",
            "db/history.db",
            "db/history.db-wal",
            "db/history.db-shm",
            "state");

    private Path decided() {
        return home.resolve("etc/leaving");
    }

    private Path prepared() {
        return home.resolve("etc/left");
    }

    private Path newDatabase() {
        return home.resolve("db/standalone.db");
    }

    /** The backup directory has this name until the node has left. */
    private Path backup() {
        return home.resolve("backup/leaving");
    }

    /** The decision to leave. */
    public record Decision(String node, Path backup) {}

    /** Returns the decision that is not carried out completely yet, if any. */
    public Optional<Decision> unfinished() throws ProvisioningException {
        for (var marker : List.of(decided(), prepared())) {
            if (Files.exists(marker)) {
                return Optional.of(read(marker));
            }
        }
        return Optional.empty();
    }

    private Decision read(Path marker) throws ProvisioningException {
        try {
            var lines = Files.readAllLines(marker);
            if (lines.size() != 2 || !lines.getLast().matches("left-[0-9TZ.]+")) {
                throw new IOException("it was not written by 'pvecm leave'; remove it");
            }
            return new Decision(lines.getFirst(), backup().resolveSibling(lines.getLast()));
        } catch (IOException e) {
            throw ProvisioningException.environment(marker + ": " + IoErrors.describe(e));
        }
    }

    public void refuseIfUnfinished(String command) throws ProvisioningException {
        if (unfinished().isPresent()) {
            throw ProvisioningException.environment(
                    command + ": this node has not finished leaving its cluster; run 'pvecm leave' again");
        }
    }

    /**
     * Saves the cluster file system before anything is changed.
     *
     * @param isMember whether the cluster still lists the node; if not, the copy of an earlier attempt is more complete, and is kept
     */
    public void backUp(Tree tree, boolean isMember) throws ProvisioningException {
        try {
            DurableFiles.createDirectories(
                    backup(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            if (isMember || Files.notExists(backup().resolve(BEFORE))) {
                StandaloneTree.copy(tree, backup().resolve(BEFORE));
            }
        } catch (IOException | StoreException e) {
            throw ProvisioningException.environment(backup() + ": the backup cannot be written: " + e.getMessage()
                    + "; check space and permissions; nothing was changed");
        }
    }

    /** Records the decision. From now on the node never starts as a member of this cluster again. */
    public Decision decide(String node) throws ProvisioningException {
        var decision = new Decision(node, backup().resolveSibling(STAMP.format(Instant.now())));
        try {
            DurableFiles.writeLines(
                    decided(), List.of(node, decision.backup().getFileName().toString()));
            return decision;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Carries out a recorded decision, if there is one. No node may be running in the home. */
    public void complete(HomeLocker locker) throws ProvisioningException {
        if (unfinished().isEmpty()) {
            return;
        }
        try (var _ = locker.lock()) {
            var decision = unfinished(); // another process may have finished meanwhile
            if (decision.isPresent()) {
                carryOut(decision.get());
            }
        } catch (IOException | StoreException e) {
            throw failure(e);
        }
    }

    private void carryOut(Decision decision) throws IOException, StoreException, ProvisioningException {
        if (Files.exists(decided())) {
            StandaloneTree.create(HomeDatabase.of(home), backup().resolve(BEFORE), decision.node(), newDatabase());
            DurableFiles.move(decided(), prepared());
        }
        if (Files.exists(newDatabase())) { // otherwise config.db is the new one already
            for (var name : CLUSTER_FILES) {
                moveToBackup(home.resolve(name), backup().resolve(name));
            }
            DurableFiles.move(newDatabase(), home.resolve("db/config.db"));
        }
        if (Files.exists(backup())) {
            DurableFiles.move(backup(), decision.backup());
        }
        DurableFiles.delete(prepared());
    }

    /** Moves file by file, because the backup may be on another file system. Empty directories stay. */
    private static void moveToBackup(Path source, Path target) throws IOException {
        if (Files.isDirectory(source)) {
            try (var children = Files.list(source)) {
                for (var child : children.toList()) {
                    moveToBackup(child, target.resolve(child.getFileName()));
                }
            }
        } else if (Files.exists(source, LinkOption.NOFOLLOW_LINKS)) {
            DurableFiles.createDirectories(directory(target));
            Files.move(source, target, StandardCopyOption.REPLACE_EXISTING);
            if (Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) {
                DurableFiles.sync(target); // a move between file systems is a copy
            }
            DurableFiles.sync(directory(target));
            DurableFiles.sync(directory(source));
        }
    }

    private static Path directory(Path file) {
        return Objects.requireNonNull(file.getParent());
    }

    private ProvisioningException failure(Exception e) {
        return ProvisioningException.environment(home + ": the node cannot be made standalone: "
                + (e instanceof IOException io ? IoErrors.describe(io) : e.getMessage())
                + "; fix this, then run 'pvecm leave' again");
    }
}
