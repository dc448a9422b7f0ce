package org.quorate.provisioning.home;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.quorate.clusterfs.sqlite.TreeFile;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;

/**
 * The part of a closed database that tells whether it belongs to a cluster.
 *
 * @param empty whether the database is missing or has no rows
 * @param configuration its {@code corosync.conf}
 * @param changedByPmxcfs whether the checksum in row 0 is missing; pmxcfs clears it with each change
 * @param damage the message for a damaged database, of which nothing else is known
 */
public record DatabaseHeader(
        boolean empty, Optional<byte[]> configuration, boolean changedByPmxcfs, Optional<String> damage) {
    private static final String CONFIGURATION = "corosync.conf";

    /** Reads only the root directory of the database. */
    public static DatabaseHeader read(Path database) throws ProvisioningException {
        try {
            var rows = TreeFile.readTopLevel(database);
            return new DatabaseHeader(
                    rows.isEmpty(),
                    rows.stream()
                            .filter(row -> row.name().equals(CONFIGURATION))
                            .map(StoredEntry::data)
                            .findAny(),
                    rows.stream().anyMatch(row -> row.inode() == 0 && row.data().length == 0),
                    Optional.empty());
        } catch (StoreException e) {
            if (!e.isDamage()) {
                throw ProvisioningException.environment(String.valueOf(e.getMessage()));
            }
            return new DatabaseHeader(false, Optional.empty(), false, Optional.of(String.valueOf(e.getMessage())));
        }
    }

    /** Atomically creates a database that has only this {@code corosync.conf}. */
    public static void create(Path database, byte[] configuration) throws IOException, ProvisioningException {
        int now = (int) Instant.now().getEpochSecond();
        var created =
                Tree.empty().apply(new Change.Create(CONFIGURATION), 0, now).after();
        try {
            StandaloneTree.copy(
                    created.apply(new Change.Write(CONFIGURATION, 0, configuration), 0, now)
                            .after(),
                    database);
        } catch (StoreException e) {
            throw ProvisioningException.environment(String.valueOf(e.getMessage()));
        }
    }
}
