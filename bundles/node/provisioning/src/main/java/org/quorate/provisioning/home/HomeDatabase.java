package org.quorate.provisioning.home;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.quorate.clusterfs.service.Rows;
import org.quorate.clusterfs.sqlite.TreeFile;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.spi.store.StoreException;

/** Reads the cluster file system from the database in a home directory, even while the node runs. */
public final class HomeDatabase {
    private HomeDatabase() {}

    /** Returns the stored state, which is empty if there is no database yet. */
    public static Tree of(Path home) throws ProvisioningException {
        var file = home.resolve("db/config.db");
        try {
            return Files.exists(file) ? Rows.tree(TreeFile.read(file), file.toString()) : Tree.empty();
        } catch (StoreException e) {
            throw ProvisioningException.environment(Objects.toString(e.getMessage()));
        }
    }
}
