package org.quorate.cli.cman;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.cli.transfer.Databases;
import org.quorate.clusterfs.service.Rows;
import org.quorate.clusterfs.sqlite.TreeFile;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.input.IoErrors;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.HomeDirectories;
import org.quorate.launcher.HomeLock;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.ClusterFiles;
import org.quorate.provisioning.home.HomeDatabase;
import org.quorate.provisioning.home.TreeImport;
import org.quorate.provisioning.home.TreeItem;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreException;
import org.quorate.support.DurableFiles;

/**
 * A conversion that was written to a home.
 *
 * @param copy a private directory with the files for the cluster file system; empty if there are no such files
 * @param pending whether those files still have to be imported from the copy, because a running node owns the database
 */
public record Installation(Optional<Path> copy, boolean pending) {
    /**
     * Writes a conversion. Everything is prepared first, and the database changes in one transaction. {@code corosync.conf} appears last,
     * so no node starts as a member without its fence devices.
     */
    public static Installation of(String command, Conversion conversion, Path home)
            throws StartException, ProvisioningException {
        if (conversion.files().isEmpty()) {
            conversion.cluster().write(command, home);
            return new Installation(Optional.empty(), false);
        }
        var directories = new HomeDirectories(home);
        directories.create();
        var lock = HomeLock.tryTake(directories);
        try (var _ = lock.orElse(null)) {
            var items = items(conversion);
            merge(command, HomeDatabase.of(home), items);
            return new Installation(
                    Optional.of(install(command, conversion, items, home, lock.isPresent())), lock.isEmpty());
        } catch (IOException e) {
            throw StartException.environment(
                    command + ": " + home + ": " + IoErrors.describe(e) + "; check permissions and free space");
        } catch (StoreException e) {
            throw StartException.environment(command + ": " + e.getMessage());
        }
    }

    private static Path install(
            String command, Conversion conversion, List<TreeItem> items, Path home, boolean ownsDatabase)
            throws IOException, StoreException, StartException, ProvisioningException {
        var copy = Files.createTempDirectory(Files.createDirectories(home.resolve("backup")), "cman-import-");
        // Inside etc, which can be a link to another file system.
        var staged = Files.createTempDirectory(home.resolve("etc"), ".import-");
        boolean stored = false;
        try {
            write(items, copy);
            conversion.cluster().write(command, staged);
            if (ownsDatabase) { // a running standalone node would start the cluster's services by itself
                var database = home.resolve("db/config.db");
                try (var _ = Databases.reserve(database);
                        var store = TreeFile.open(database)) {
                    store.commit(merge(command, Rows.load(store), items).changes(), Durability.POWER);
                }
            }
            stored = true;
            DurableFiles.move(ClusterFiles.key(staged), ClusterFiles.key(home));
            DurableFiles.move(ClusterFiles.file(staged), ClusterFiles.file(home));
            return copy;
        } finally {
            FileTrees.delete(staged);
            if (!stored) {
                FileTrees.delete(copy);
            }
        }
    }

    /** Lists the files and their directories, each directory before its content. */
    private static List<TreeItem> items(Conversion conversion) {
        int now = (int) Instant.now().getEpochSecond();
        var items = new TreeMap<String, TreeItem>();
        conversion.files().forEach((path, text) -> {
            for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
                items.put(path.substring(0, slash), new TreeItem(path.substring(0, slash), now, null));
            }
            items.put(path, new TreeItem(path, now, text.getBytes(UTF_8)));
        });
        return List.copyOf(items.values());
    }

    /** Accepts identical files, so that an interrupted import can be repeated. */
    private static TreeImport merge(String command, Tree tree, List<TreeItem> items) throws StartException {
        var problems = new ArrayList<String>();
        for (var item : items) {
            var present = tree.find(item.path());
            if (present != null
                    && !item.isDirectory()
                    && present.size() > 0
                    && !Arrays.equals(present.content(), item.content())) {
                problems.add(
                        item.path()
                                + " already exists in the cluster file system of this home; remove it there, or choose another --home");
            }
        }
        var merge = TreeImport.of(tree, items, problems);
        if (!problems.isEmpty()) {
            problems.add(command + ": nothing was changed");
            throw new StartException(StartException.ENVIRONMENT, problems);
        }
        return merge;
    }

    private static void write(List<TreeItem> items, Path directory) throws IOException {
        for (var item : items) {
            var path = directory.resolve(item.path());
            if (item.content() == null) {
                DurableFiles.createDirectories(path);
            } else {
                DurableFiles.write(path, DurableFiles.PRIVATE, item.content());
            }
        }
    }
}
