package org.quorate.clusterfs.sqlite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.support.DurableFiles;

/**
 * A new file in the place of a damaged one. It is complete before it takes that place, in one step; so whenever this is
 * broken off, there is either the old file or the new one. The old one is kept beside it.
 */
final class Replacement {
    private static final List<String> LOGS = List.of("-wal", "-shm");

    private Replacement() {}

    /** Where the damaged file is kept; the one before it goes. */
    static Path kept(Path path) {
        return path.resolveSibling(path.getFileName() + ".damaged");
    }

    static void write(Path path, List<StoredEntry> rows) throws StoreException {
        var next = path.resolveSibling(path.getFileName() + ".new");
        var kept = kept(path);
        try {
            delete(next);
            var changes = new ArrayList<StoreChange>(rows.size());
            rows.forEach(row -> changes.add(new StoreChange.Put(row)));
            try (var file = SqliteFile.openUnlocked(next)) {
                file.commit(changes, true);
            } catch (StoreException e) {
                delete(next); // it would keep the disk full
                throw e;
            }
            delete(kept);
            Files.createLink(kept, path);
            for (var log : LOGS) {
                if (Files.exists(beside(path, log))) {
                    DurableFiles.move(beside(path, log), beside(kept, log));
                }
            }
            DurableFiles.publish(next, path);
        } catch (IOException e) {
            throw new StoreException(
                    path + ": is damaged and cannot be replaced (" + e + "); check the directory and free space", e);
        }
    }

    private static void delete(Path path) throws IOException {
        Files.deleteIfExists(path);
        for (var log : LOGS) {
            Files.deleteIfExists(beside(path, log));
        }
    }

    private static Path beside(Path path, String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }
}
