package org.quorate.provisioning.home;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
import org.quorate.provisioning.ProvisioningException;

/** Installs the files of a cluster in the home of a joining node. They are staged in a directory until the node is stopped, and then moved in steps that can be resumed after a power failure. */
public record JoinTransaction(Path home) {
    private static final String KEY = "authkey";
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
        return new PreJoinBackup(home);
    }

    /** Lists the obstacles to joining: an existing cluster, or guests, because the cluster file system is replaced. */
    public List<String> problems() throws ProvisioningException {
        var problems = new ArrayList<String>();
        ClusterFiles.conflict(home).ifPresent(problems::add);
        var guests = StreamSupport.stream(HomeDatabase.of(home).inodes().spliterator(), false)
                .map(entry -> GuestConfig.of(entry.path()))
                .filter(Objects::nonNull)
                .map(guest -> Integer.toString(guest.id()))
                .collect(Collectors.joining(", "));
        if (!guests.isEmpty()) {
            problems.add(
                    "this node has guests (" + guests
                            + "), whose IDs may be in use in the cluster; save their configurations with 'quorate export', and remove them");
        }
        return problems;
    }

    /** Stages the configuration and key atomically. */
    public void stage(String configuration, String key) throws IOException {
        var etc = Files.createDirectories(home.resolve("etc"));
        var directory = Files.createTempDirectory(
                etc, "joining", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try {
            var file = Files.writeString(directory.resolve(CONFIGURATION), configuration);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
            if (!key.isEmpty()) {
                var secret = Files.write(directory.resolve(KEY), key.getBytes(ISO_8859_1));
                Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
            }
            discard();
            backup().discardManifest();
            Files.move(directory, staged(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            remove(directory);
            throw e;
        }
    }

    /** Returns the node name and the deadline of its invitation; empty if it has no deadline. That is the latest deadline in the file, because other pending nodes were invited earlier. An unreadable file is incomplete and counts as expired. */
    private Optional<Map.Entry<String, Instant>> deadline() {
        try {
            return NodelistEdit.ends(CorosyncConf.read(staged().resolve(CONFIGURATION))).entrySet().stream()
                    .max(Map.Entry.comparingByValue());
        } catch (ConfigurationException e) {
            return Optional.of(Map.entry("", Instant.EPOCH));
        }
    }

    /** Discards the staged files. */
    public void discard() throws IOException {
        remove(staged());
    }

    private static void remove(Path directory) throws IOException {
        for (var name : List.of(KEY, CONFIGURATION)) {
            Files.deleteIfExists(directory.resolve(name));
        }
        Files.deleteIfExists(directory);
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
                discard();
                return;
            }
            backup().create(deadline.map(Map.Entry::getKey).orElse(""));
            Files.move(staged(), committed(), StandardCopyOption.ATOMIC_MOVE);
        }
        for (var name : List.of(KEY, CONFIGURATION)) { // the configuration goes last: it makes the node a member
            var file = committed().resolve(name);
            if (Files.exists(file)) {
                Files.move(file, home.resolve("etc").resolve(name), StandardCopyOption.ATOMIC_MOVE);
            }
        }
        Files.deleteIfExists(committed());
    }

    /** Restores the files from before the join if the cluster has never admitted this node.
     *
     * @return whether they were restored, so that the node can start again */
    public boolean rollBackIfNotAdmitted(HomeLocker locker) throws ProvisioningException {
        try {
            var node = backup().node();
            if (node.isEmpty()
                    || !NodelistEdit.ends(CorosyncConf.read(ClusterFiles.file(home)))
                            .containsKey(node.get())) {
                return false;
            }
        } catch (IOException | ConfigurationException e) {
            return false; // the caller reports why the node cannot start
        }
        change(locker, "the files from before the join cannot be restored", backup()::restore);
        return true;
    }

    private interface Change {
        void run() throws IOException;
    }

    private void change(HomeLocker locker, String failure, Change change) throws ProvisioningException {
        try (var _ = locker.lock()) {
            change.run();
        } catch (IOException e) {
            throw ProvisioningException.environment(
                    home + ": " + failure + ": " + IoErrors.of(e) + "; this is retried when the node starts");
        }
    }
}
