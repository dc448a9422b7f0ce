package org.quorate.storage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.Values;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;
import org.quorate.support.DurableFiles;
import org.quorate.support.LocalFiles;
import org.quorate.support.RbdImage;

/**
 * Writes a private configuration and keyring for each Ceph storage. Programs thus need neither a secret in their arguments nor the mount of
 * the cluster file system. Thread safe.
 */
public final class CephClients {
    private static final Path SYSTEM_CONF = Path.of("/etc/ceph/ceph.conf");
    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.+-]*";

    /** Reads the cluster file system. A missing file is empty. */
    @FunctionalInterface
    public interface ClusterFiles {
        /** Returns the content of a file. */
        byte[] read(String path) throws StorageException;
    }

    private final Path directory;
    private final ClusterFiles cluster;

    /** Keeps the files in a directory, which is created on first use. */
    public CephClients(Path directory, ClusterFiles cluster) {
        this.directory = directory;
        this.cluster = cluster;
    }

    static Optional<String> name(StorageSettings storage, String key) throws StorageException {
        return Keys.optional(storage, key, NAME, "a name of letters, digits and '_.+-'");
    }

    RbdImage image(StorageSettings storage, String name) throws StorageException {
        return new RbdImage(
                name(storage, "pool").orElse("rbd"),
                name(storage, "namespace").orElse(""),
                name,
                user(storage),
                file(storage, ".conf").toString());
    }

    private static String user(StorageSettings storage) throws StorageException {
        return name(storage, "username").orElse("admin");
    }

    private Path file(StorageSettings storage, String extension) throws StorageException {
        if (!storage.id().matches(StorageConfig.ID)) {
            throw new StorageException("its ID must be " + StorageConfig.ID_RULE + "; correct storage.cfg");
        }
        return directory.resolve(storage.id() + extension);
    }

    /** Brings the files of a storage up to date. Of repeated options, Ceph uses the last. */
    synchronized void update(StorageSettings storage) throws StorageException {
        var monitors = Keys.optional(
                storage, "monhost", "[A-Za-z0-9\\[][A-Za-z0-9_.:/\\[\\],; \\t-]*", "a list of monitor addresses");
        var section = "[client." + user(storage) + "]\n";
        var keyring = file(storage, ".keyring");
        try {
            var conf = new StringBuilder("[global]\nclient_mount_timeout = 10\n");
            conf.append(monitors.isEmpty() ? clusterConf() : "");
            conf.append(text(cluster.read("priv/ceph/" + storage.id() + ".conf")))
                    .append(section);
            monitors.ifPresent(list -> conf.append("mon_host = " + String.join(",", Values.list(list)) + "\n"));
            var key = key(storage);
            if (key.isPresent()) {
                write(keyring, section + "key = " + key.get() + "\n");
                conf.append("keyring = \"" + keyring + "\"\n");
            } else {
                Files.deleteIfExists(keyring);
                conf.append(monitors.isPresent() ? "auth_client_required = none\n" : "");
            }
            write(file(storage, ".conf"), conf.toString());
        } catch (IOException e) {
            throw Failures.cannot("write the Ceph configuration", e);
        }
    }

    /** Deletes the files of all other storages. */
    public synchronized void retain(List<String> storages) {
        try {
            for (var name : LocalFiles.names(directory).toList()) {
                if (!storages.contains(name.replaceFirst("\\.[a-z]+$", ""))) {
                    Files.deleteIfExists(directory.resolve(name));
                }
            }
        } catch (IOException _) { // the next call tries again
        }
    }

    private Optional<String> key(StorageSettings storage) throws StorageException {
        var path = SecretFiles.keyring(storage.id());
        var content = cluster.read(path);
        var key = SecretFiles.cephKeys(content).get(user(storage));
        if (key == null && content.length > 0) {
            throw new StorageException(path + " has no valid key for client." + user(storage)
                    + "; set --keyring or --username with pvesm set");
        }
        return Optional.ofNullable(key);
    }

    private String clusterConf() throws StorageException, IOException {
        var shared = cluster.read("ceph.conf");
        if (shared.length == 0 && Files.notExists(SYSTEM_CONF)) {
            throw new StorageException("it has no monhost, and no ceph.conf exists; set --monhost with pvesm set");
        }
        return text(shared.length > 0 ? shared : Files.readAllBytes(SYSTEM_CONF));
    }

    private static String text(byte[] content) {
        return SecretFiles.lines(content).collect(Collectors.joining("\n", "", "\n"));
    }

    private static void write(Path file, String text) throws IOException {
        var bytes = text.getBytes(UTF_8);
        if (Files.notExists(file) || !Arrays.equals(bytes, Files.readAllBytes(file))) {
            DurableFiles.write(file, DurableFiles.PRIVATE, bytes);
        }
    }
}
