package org.quorate.cli.migrate;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.quorate.cli.transfer.Databases;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.StoreException;

/** Compares the cluster file system before and after a migration. */
final class DataCheck {
    private DataCheck() {}

    /** Writes a new database, reads it back, and checks that all contents, versions, writers and times are equal. */
    static void writeVerified(Tree tree, Path file) throws StartException, StoreException, IOException {
        Databases.write(tree, file);
        if (!Arrays.equals(tree.checksum(), Databases.read(file).checksum())) {
            throw StartException.environment(file + " differs from its source; check the disk");
        }
    }

    /**
     * Checks that a live copy differs from the migrated one only by later changes, which the other nodes may have made meanwhile.
     *
     * @return a summary
     */
    static String compare(Tree migrated, Tree live) throws StartException {
        if (live.version() < migrated.version()) {
            throw different("its version " + live.version() + " is below " + migrated.version());
        }
        int equal = 0;
        int changed = 0;
        int deleted = 0;
        for (var before : migrated.inodes()) {
            var after = live.entry(before.inode());
            if (after == null) {
                deleted++;
            } else if (Arrays.equals(before.checksum(), after.checksum())) {
                equal++;
            } else if (after.version() > migrated.version()) {
                changed++;
            } else {
                throw different(before.path() + " differs, although it has no later version");
            }
        }
        if (deleted > live.version() - migrated.version() || (deleted > 0 && equal + changed == 0)) {
            throw different(deleted + " of its entries are missing");
        }
        return equal + " entries are equal"
                + (changed + deleted == 0
                        ? ""
                        : "; the cluster has changed " + changed + " and deleted " + deleted + " since the copy");
    }

    private static StartException different(String reason) {
        return StartException.environment("the cluster file system is not the one that was migrated: " + reason
                + "; check that this node was synchronized with its cluster");
    }
}
