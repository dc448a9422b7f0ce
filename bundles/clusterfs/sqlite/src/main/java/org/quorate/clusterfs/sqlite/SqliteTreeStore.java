package org.quorate.clusterfs.sqlite;

import java.io.File;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;
import org.quorate.node.FatalErrors;
import org.quorate.node.NodeHome;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.spi.store.TreeStore;

/** The store of this node, {@code db/config.db} in its home. A file that cannot be used stops the node. */
@Component(configurationPid = SqliteTreeStore.PID, configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = SqliteTreeStore.Config.class)
public final class SqliteTreeStore implements TreeStore {
    static final String PID = "org.quorate.clusterfs.sqlite";
    static final String FILE_NAME = "config.db";

    private static final System.Logger LOG = System.getLogger(SqliteTreeStore.class.getName());

    @ObjectClassDefinition(name = "SQLite store of the cluster file system")
    @interface Config {
        @AttributeDefinition(
                name = "Synchronous",
                description =
                        "FULL: an acknowledged write survives a power failure. NORMAL: a power failure can lose the"
                                + " latest writes, which are then recovered from the other members.",
                options = {@Option("FULL"), @Option("NORMAL")})
        String synchronous() default "FULL";
    }

    private final Path path;
    private final boolean full;
    private @Nullable SqliteFile open;

    /** Null while the file is open, because a stack trace keeps the classes of an updated caller loaded. */
    private @Nullable StoreException damage;

    /** The reason is reported already, in one line; the framework need not add a trace. */
    private static final class UnusableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnusableException(String message) {
            super(message, null, false, false);
        }
    }

    /** Opens the file, or makes it. */
    @Activate
    public SqliteTreeStore(
            Config config, @Reference NodeHome home, @Reference FatalErrors errors, BundleContext context) {
        this(config, home, errors, context.getDataFile(""));
    }

    /**
     * With a folder for the driver's native library. A node that is killed leaves its copy behind, and the framework
     * clears that folder up with the next start. Another bundle may have loaded it already.
     */
    SqliteTreeStore(Config config, NodeHome home, FatalErrors errors, File unpacked) {
        System.getProperties().putIfAbsent("org.sqlite.tmpdir", unpacked.getPath());
        path = home.db().resolve(FILE_NAME);
        full = !config.synchronous().equals("NORMAL");
        try {
            open = SqliteFile.open(path);
        } catch (StoreException e) {
            damage = e;
            if (e.isDamage()) {
                return; // whoever loads it is told, and may know the tree
            }
            var message = Objects.toString(e.getMessage());
            errors.stopNode(message, 1);
            throw new UnusableException(message);
        }
    }

    @Deactivate
    void close() {
        var file = open;
        try {
            if (file != null) {
                file.close();
            }
        } catch (StoreException e) {
            LOG.log(Level.WARNING, e.getMessage());
        }
    }

    private SqliteFile file() throws StoreException {
        var file = open;
        if (file == null) {
            throw damage == null ? new StoreException("not opened") : damage;
        }
        return file;
    }

    @Override
    public List<StoredEntry> load() throws StoreException {
        return file().load();
    }

    @Override
    public void commit(List<StoreChange> batch, Durability durability) throws StoreException {
        file().commit(batch, full && durability == Durability.POWER);
    }

    @Override
    public List<StoredEntry> read(long aboveInode, int bytes) throws StoreException {
        return file().read(aboveInode, bytes);
    }

    @Override
    public void examine() throws StoreException {
        SqliteFile.examine(path);
    }

    @Override
    public void replace(List<StoredEntry> rows) throws StoreException {
        close();
        open = null;
        try {
            Replacement.write(path, rows);
            open = SqliteFile.open(path);
            damage = null;
        } catch (StoreException e) {
            damage = e;
            throw e;
        }
        LOG.log(Level.WARNING, "{0}: rewritten; the damaged file is kept as {1}", path, Replacement.kept(path));
    }

    /** The path of the file. */
    @Override
    public String toString() {
        return path.toString();
    }
}
