package org.quorate.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.input.IoErrors;
import org.quorate.input.LimitedInput;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.DatabaseHeader;
import org.quorate.support.DurableFiles;

/**
 * Decides, as a starting pmxcfs does, whether a database belongs to a cluster, and reconciles it with the local {@code corosync.conf}.
 * Proxmox VE's {@code pvecm} relies on that: {@code create} writes only the database's copy, and {@code add} deletes only the database.
 *
 * @param name the name of this node
 * @param report receives a message for each change
 */
record PmxcfsRules(HomeDirectories home, Optional<String> name, Consumer<String> report) {
    private static final String SQLITE_DIRECTORY = "org.sqlite.tmpdir";
    private static final Pattern VERSION = Pattern.compile("(?m)^\\h*config_version\\h*:\\h*([0-9]{1,20})");

    /** These describe how a database relates to its cluster. */
    private static final List<String> LINEAGE = List.of("state/tree-version", "state/tree-lineage");

    private static final List<String> LOGS =
            List.of("db/config.db-wal", "db/config.db-shm", "db/history.db-wal", "db/history.db-shm", "db/history.db");

    /** Applies the rules, and returns whether the node is a cluster member. The database must be locked and closed. */
    boolean apply() throws StartException {
        // The driver unpacks a library, which a node that is stopped by a signal would leave in /tmp.
        var unpacked = home.cache().resolve("sqlite");
        try {
            FileTrees.delete(unpacked);
            System.setProperty(
                    SQLITE_DIRECTORY, Files.createDirectories(unpacked).toString());
            var header = DatabaseHeader.read(database());
            if (header.damage().isEmpty()) {
                return header.empty() ? withoutDatabase() : withDatabase(header);
            }
            if (Files.notExists(home.defaultConfig())) {
                throw StartException.environment(header.damage().get());
            }
            return true; // the node reports the damage, and takes the copy of another member
        } catch (ProvisioningException e) {
            throw ProvisioningBridge.translate(e);
        } catch (IOException e) {
            throw StartException.environment(
                    database() + " cannot be prepared: " + IoErrors.describe(e) + "; check space and permissions");
        } finally {
            System.clearProperty(SQLITE_DIRECTORY);
        }
    }

    private Path database() {
        return home.root().resolve("db/config.db");
    }

    private Path backup() {
        return home.root().resolve("backup/replaced-database");
    }

    private boolean withoutDatabase() throws IOException, ProvisioningException {
        if (Files.exists(home.root().resolve("db/history.db"))) {
            FileTrees.delete(backup());
            report.accept(database() + " is missing or empty; its history is moved to " + backup());
        }
        setAside(LINEAGE);
        setAside(LOGS);
        var local = localFile();
        if (local.length == 0) {
            return false;
        }
        DatabaseHeader.create(database(), local);
        report.accept(database() + " is created from " + home.defaultConfig() + ", and receives the cluster's files");
        return true;
    }

    private boolean withDatabase(DatabaseHeader header) throws IOException {
        var shared = header.configuration();
        if (shared.isEmpty() || header.changedByPmxcfs()) {
            setAside(LINEAGE);
        }
        if (shared.isPresent()) {
            updateLocalFile(shared.get());
        } else if (Files.exists(home.defaultConfig())) {
            report.accept(home.defaultConfig() + " is not used, because the cluster file system has no corosync.conf;"
                    + " delete the file, and join a cluster with 'pvecm add'");
        }
        return shared.isPresent();
    }

    /** Unlike pmxcfs, keeps the local file if the node could not start with the other. */
    private void updateLocalFile(byte[] shared) throws IOException {
        var local = localFile();
        if (Arrays.equals(local, shared) || version(local).compareTo(version(shared)) > 0) {
            return;
        }
        try {
            if (local.length > 0) {
                ConfigurationCheck.resolvable(
                        new String(shared, UTF_8), "corosync.conf in the cluster file system", name, home);
            }
            DurableFiles.write(home.defaultConfig(), "rw-r--r--", shared);
            report.accept(home.defaultConfig() + " is written from the cluster file system");
        } catch (StartException e) {
            report.accept(home.defaultConfig() + " is kept: " + String.join("; ", e.lines()));
        }
    }

    private byte[] localFile() throws IOException {
        return Files.exists(home.defaultConfig()) ? LimitedInput.bytes(home.defaultConfig()) : new byte[0];
    }

    /** Finds the version even in an invalid file. */
    private static BigInteger version(byte[] file) {
        var match = VERSION.matcher(new String(file, UTF_8));
        return match.find() ? new BigInteger(match.group(1)) : BigInteger.ZERO;
    }

    private void setAside(List<String> names) throws IOException {
        for (var relative : names) {
            var file = home.root().resolve(relative);
            if (Files.exists(file)) {
                Files.move(
                        file,
                        FileTrees.createPrivate(backup()).resolve(file.getFileName()),
                        StandardCopyOption.REPLACE_EXISTING);
                DurableFiles.sync(FileTrees.parent(file));
            }
        }
    }
}
