package org.quorate.cli.backup;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.cli.transfer.Databases;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.launcher.FileTrees;
import org.quorate.spi.store.StoreException;

/** Copies the files of a running or stopped node into a directory, consistently. */
final class Snapshot {
    /** The directories of a home that a backup covers. */
    static final List<String> DIRECTORIES = List.of("etc", "db", "state", "deploy");

    /** The copy of a {@code totem.keyfile} that is not in {@code etc}. */
    static final String EXTERNAL_KEY = "etc/keyfile.copy";

    /**
     * The databases, which are copied through SQLite; measurements and uploads; and the records that describe the live database. A
     * restored lineage would replay old changes into the cluster. Proxmox VE's files in a linked {@code db} are not the node's.
     */
    private static final Pattern EXCLUDED = Pattern.compile(
            "db/(config|history)\\.db.*|db/(backup|\\.pmxcfs\\.lockfile)|state/(rrd|tree-version|tree-lineage.*|upload.*\\.jar)");

    private static final int ATTEMPTS = 5;

    private final Path home;
    private final Path copy;
    private final List<String> notes = new ArrayList<>();

    Snapshot(Path home, Path copy) {
        this.home = home;
        this.copy = copy;
    }

    /** Returns what the copy lacks. */
    List<String> notes() {
        return notes;
    }

    /** Creates the copy and returns its cluster file system. Starts again if a file changes meanwhile, as in a key change. */
    Tree take() throws IOException, StoreException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            notes.clear();
            FileTrees.delete(copy);
            FileTrees.createPrivate(copy);
            var before = list();
            try {
                for (var name : before.keySet()) {
                    Files.copy(home.resolve(name), copy.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
                }
            } catch (NoSuchFileException _) {
                continue;
            }
            copyHistory(); // first, because the history may lag behind the database but not lead it
            var tree = Databases.read(home.resolve("db/config.db"));
            if (before.equals(list())) {
                Databases.write(tree, copy.resolve("db/config.db"));
                checkConfiguration(tree);
                return tree;
            }
        }
        throw new IOException("the files in " + home + " keep changing");
    }

    /** Returns the paths to copy, with values that change when a file does. Links are followed. */
    private SortedMap<String, String> list() throws IOException {
        var files = new TreeMap<String, String>();
        var visitor = new SimpleFileVisitor<Path>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                var name = home.relativize(directory).toString();
                if (EXCLUDED.matcher(name).matches()) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                files.put(name, "");
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                var name = home.relativize(file).toString();
                if (!attributes.isRegularFile()) {
                    note(name + " is not a regular file, and is not in the backup");
                } else if (!EXCLUDED.matcher(name).matches()) {
                    // A node in a flapping network must still get a backup, and any ring sequence number will do.
                    boolean mayChange = name.startsWith("state/ringid_");
                    files.put(name, mayChange ? "" : attributes.size() + " " + attributes.lastModifiedTime());
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
            }
        };
        for (var directory : DIRECTORIES) {
            Files.walkFileTree(
                    home.resolve(directory), Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor);
        }
        return files;
    }

    private void note(String note) {
        if (!notes.contains(note)) {
            notes.add(note);
        }
    }

    private void copyHistory() throws IOException {
        var source = home.resolve("db/history.db");
        if (Files.notExists(source)) {
            return;
        }
        var target = Files.createFile(
                copy.resolve("db/history.db"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        var readOnly = new Properties();
        readOnly.setProperty("open_mode", "1");
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + source.toUri(), readOnly);
                var statement = connection.prepareStatement("VACUUM INTO ?")) {
            statement.setString(1, target.toString());
            statement.execute();
        } catch (SQLException e) {
            Files.deleteIfExists(target);
            note(source + " cannot be copied (" + e.getMessage() + "), so the backup has no history");
        }
    }

    private void checkConfiguration(Tree tree) throws IOException {
        var file = copy.resolve("etc/corosync.conf");
        if (Files.notExists(file)) {
            if (tree.find("corosync.conf") != null) {
                note("the node belongs to a cluster but has no etc/corosync.conf; if it runs with --config, save that"
                        + " file and its key separately");
            }
            return;
        }
        try {
            var totem = ClusterConfig.load(file).totem();
            var keyfile = totem.options().get("keyfile");
            var key = home.resolve("etc").resolve(keyfile == null ? "authkey" : keyfile);
            if (!totem.encrypted() || (keyfile == null && totem.options().containsKey("key"))) {
                return;
            }
            if (Files.notExists(key)) {
                note("the cluster key " + key + " does not exist, and is not in the backup");
            } else if (!FileTrees.parent(key)
                    .toRealPath()
                    .startsWith(home.resolve("etc").toRealPath())) {
                FileTrees.copy(key.toRealPath(), copy.resolve(EXTERNAL_KEY));
                note("the cluster key is outside the home; after a restore, copy " + EXTERNAL_KEY + " to " + key);
            }
        } catch (ConfigurationException e) {
            note("etc/corosync.conf is saved as it is, but is invalid: "
                    + e.problems().getFirst());
        }
    }
}
