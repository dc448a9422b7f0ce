package org.quorate.cli.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.quorate.clusterfs.service.Rows;
import org.quorate.clusterfs.sqlite.TreeFile;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.PmxcfsLock;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.support.DurableFiles;

/** Reads and writes whole {@code config.db} files. */
public final class Databases {
    private Databases() {}

    /** Reads and validates the state at one moment, including SQLite's log. The file may be in use. */
    public static Tree read(Path file) throws StoreException {
        return Rows.tree(TreeFile.read(file), file.toString());
    }

    /** Fails if a database may be in use, and keeps pmxcfs from it until the result is closed. Call it before changing or moving one. */
    public static Closeable reserve(Path file) throws StartException, IOException {
        var lock = PmxcfsLock.take(file);
        try {
            TreeFile.checkNoOtherWriter(file);
            return lock;
        } catch (StoreException e) {
            lock.close();
            throw StartException.environment(String.valueOf(e.getMessage()));
        }
    }

    /** Writes a new database that a node or pmxcfs can open. The file appears only when it is complete. */
    public static void write(Tree tree, Path path) throws StoreException, IOException {
        var rows = new ArrayList<StoreChange>();
        rows.add(new StoreChange.Put(Rows.version(tree)));
        tree.inodes().forEach(entry -> rows.add(new StoreChange.Put(Rows.of(entry))));
        var unfinished = path.resolveSibling("." + path.getFileName() + ".unfinished");
        try {
            Files.deleteIfExists(unfinished);
            try (var file = TreeFile.open(unfinished)) {
                file.commit(rows, Durability.POWER);
            }
            Files.move(unfinished, path); // fails if the file exists
            DurableFiles.sync(FileTrees.parent(path));
        } finally {
            Files.deleteIfExists(unfinished);
            Files.deleteIfExists(unfinished.resolveSibling(unfinished.getFileName() + ".lock"));
        }
    }
}
