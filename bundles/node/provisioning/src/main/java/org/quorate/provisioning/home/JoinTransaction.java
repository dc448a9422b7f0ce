package org.quorate.provisioning.home;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.quorate.clusterfs.tree.GuestConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.NodelistEdit;
import org.quorate.input.IoErrors;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.support.DurableFiles;

/** Installs the files of a cluster in the home of a joining node. They are staged in a directory until the node is stopped, and then moved in steps that can be resumed after a power failure. */
public record JoinTransaction(Path home) {
    private static final String NAME = "name";
    private static final String KEY = "authkey";
    private static final String KEEP_GUESTS = "keep-guests";
    private static final String CONFIGURATION = "corosync.conf";

    /** The staged files. The directory gets this name only when it is complete. */
    private Path staged() {
        return home.resolve("etc/joining");
    }

    /** The same directory once the previous files are backed up. */
    private Path committed() {
        return home.resolve("etc/joined");
    }

    /** Returns whether the node belongs to a cluster or is about to. */
    public boolean hasCluster() {
        return Stream.of(staged(), committed(), ClusterFiles.file(home)).anyMatch(Files::exists);
    }

    private PreJoinBackup backup() {
        return new PreJoinBackup(home, Files.notExists(staged()));
    }

    /** Lists the obstacles to joining: an existing cluster, or guests, because the cluster file system is replaced. */
    public List<String> problems(boolean keepGuests) throws ProvisioningException {
        var problems = new ArrayList<String>();
        ClusterFiles.conflict(home).ifPresent(problems::add);
        var guests = StreamSupport.stream(HomeDatabase.of(home).inodes().spliterator(), false)
                .map(entry -> GuestConfig.of(entry.path()))
                .filter(Objects::nonNull)
                .map(guest -> Integer.toString(guest.id()))
                .collect(Collectors.joining(", "));
        if (!guests.isEmpty() && !keepGuests) {
            problems.add("this node has guests (" + guests
                    + "), which the join would remove from its configuration; bring them along with --keep-guests."
                    + " A forced join without that flag leaves their configurations only in db/config.db.TIME.bak");
        }
        return problems;
    }

    /** Stages the configuration and key atomically, for the node with that name. */
    public void stage(String node, String configuration, String key) throws IOException {
        stage(node, configuration, key, false);
    }

    /** Also records whether the node keeps its guests. They are staged when the node has stopped, so that no change to them is lost. */
    public void stage(String node, String configuration, String key, boolean keepGuests) throws IOException {
        var etc = DurableFiles.createDirectories(home.resolve("etc"));
        var directory = Files.createTempDirectory(
                etc, "joining", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try {
            DurableFiles.writeString(directory.resolve(NAME), node);
            if (keepGuests) {
                DurableFiles.writeString(directory.resolve(KEEP_GUESTS), "");
            }
            var file = directory.resolve(CONFIGURATION);
            DurableFiles.writeString(file, configuration);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
            if (!key.isEmpty()) {
                DurableFiles.write(directory.resolve(KEY), DurableFiles.PRIVATE, key.getBytes(ISO_8859_1));
            }
            discard();
            backup().discardManifest();
            DurableFiles.publish(directory, staged());
        } catch (IOException e) {
            remove(directory);
            throw e;
        }
    }

    /**
     * Returns the node name and the deadline of its invitation; empty if it has no deadline. Unreadable or empty files are incomplete and
     * count as expired. Releases up to 0.2.0 staged no name; the node is then the one that was invited last.
     */
    private Optional<Map.Entry<String, Instant>> deadline() throws IOException {
        var expired = Optional.of(Map.entry("", Instant.EPOCH));
        if (hasEmptyFile(staged())) {
            return expired;
        }
        try {
            var name = Files.exists(staged().resolve(NAME)) ? Files.readString(staged().resolve(NAME)) : "";
            return NodelistEdit.ends(CorosyncConf.read(staged().resolve(CONFIGURATION))).entrySet().stream()
                    .filter(pending -> name.isEmpty() || name.equals(pending.getKey()))
                    .max(Map.Entry.comparingByValue());
        } catch (ConfigurationException e) {
            return expired;
        }
    }

    /** Releases up to 0.2.0 did not fsync the configuration and the key, so a power failure could leave them empty. */
    private static boolean hasEmptyFile(Path directory) throws IOException {
        for (var name : List.of(KEY, CONFIGURATION)) {
            var file = directory.resolve(name);
            if (Files.exists(file) && Files.size(file) == 0) {
                return true;
            }
        }
        return false;
    }

    /** Discards the staged files. */
    public void discard() throws IOException {
        remove(staged());
    }

    private static void remove(Path directory) throws IOException {
        for (var name : List.of(
                CONFIGURATION, KEY, NAME, KEEP_GUESTS)) { // without its configuration, a staged join counts as expired
            DurableFiles.delete(directory.resolve(name));
        }
        DurableFiles.delete(directory);
    }

    /** Completes a pending join, or rolls it back if the invitation has expired. No node may be running in the home. */
    public void complete(HomeLocker locker) throws ProvisioningException {
        if (Files.exists(staged()) || Files.exists(committed()) || backup().isRestoring()) {
            change(locker, "the files of the cluster cannot be installed", this::install);
        }
    }

    private void install() throws IOException {
        backup().resumeRestore();
        if (Files.exists(staged())) {
            var deadline = deadline();
            if (deadline.isPresent()
                    && deadline.get().getValue().isBefore(Instant.now())) { // the invitation has expired
                backup().restore(); // first, because only the staged files trigger this recovery
                new GuestStaging(home).staged().delete();
                discard();
                return;
            }
            // The manifest precedes the first rename, so without it the database is still the node's own.
            if (Files.exists(staged().resolve(KEEP_GUESTS)) && backup().node().isEmpty()) {
                new GuestStaging(home).stage(Files.readString(staged().resolve(NAME)));
            }
            backup().create(deadline.map(Map.Entry::getKey).orElse(""));
            DurableFiles.move(staged(), committed());
        }
        for (var name : List.of(KEY, CONFIGURATION)) { // the configuration goes last: it makes the node a member
            var file = committed().resolve(name);
            if (Files.exists(file)) {
                DurableFiles.move(file, home.resolve("etc").resolve(name));
            }
        }
        remove(committed());
    }

    /** Restores the files from before the join if the cluster has never admitted this node.
     *
     * @return whether they were restored, so that the node can start again */
    public boolean rollBackIfNotAdmitted(HomeLocker locker) throws ProvisioningException {
        try {
            if (!wasNeverAdmitted()) {
                return false;
            }
        } catch (IOException | ConfigurationException | ProvisioningException e) {
            return false; // the caller reports why the node cannot start
        }
        change(locker, "the files from before the join cannot be restored", backup()::restore);
        return true;
    }

    private boolean wasNeverAdmitted() throws IOException, ConfigurationException, ProvisioningException {
        var node = backup().node();
        if (node.isEmpty()) {
            return false;
        }
        if (hasEmptyFile(home.resolve("etc"))) {
            return HomeDatabase.of(home).find(CONFIGURATION) == null; // a member has the cluster's file there
        }
        return NodelistEdit.ends(CorosyncConf.read(ClusterFiles.file(home))).containsKey(node.get());
    }

    private interface Change {
        void run() throws IOException;
    }

    private void change(HomeLocker locker, String failure, Change change) throws ProvisioningException {
        try (var _ = locker.lock()) {
            change.run();
        } catch (IOException e) {
            throw ProvisioningException.environment(
                    home + ": " + failure + ": " + IoErrors.describe(e) + "; this is retried when the node starts");
        }
    }
}
