package org.quorate.launcher.home;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.quorate.clusterfs.service.Rows;
import org.quorate.clusterfs.sqlite.TreeFile;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.launcher.StartException;
import org.quorate.spi.store.StoreException;

/** The tree in a home, as its database has it; a node may run there. */
public final class HomeTree {
    private HomeTree() {}

    /** Empty if there is no database yet. */
    public static Tree of(Path home) throws StartException {
        var file = home.resolve("db/config.db");
        try {
            return Files.exists(file) ? Rows.tree(TreeFile.read(file), file.toString()) : Tree.empty();
        } catch (StoreException e) {
            throw StartException.environment(Objects.toString(e.getMessage()));
        }
    }
}
