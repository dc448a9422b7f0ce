package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.spi.store.TreeStore;

/** Calls a plugin's store with a deadline, and turns each fault into a {@link StoreException}. */
final class GuardedStore implements TreeStore {
    private static final Duration EXAMINE_TIMEOUT = Duration.ofMinutes(30);

    /** How many times longer a call may take that handles all rows. */
    private static final int ALL_ROWS = 4;

    private final TreeStore plugin;
    private final PluginOrigin origin;
    private final Duration timeout;

    /** Stays set while an abandoned call runs, because its rows could overwrite those of a later commit. */
    private final AtomicBoolean inUse = new AtomicBoolean();

    GuardedStore(TreeStore plugin, PluginOrigin origin, Duration timeout) {
        this.plugin = plugin;
        this.origin = origin;
        this.timeout = timeout;
    }

    @Override
    public List<StoredEntry> load() throws StoreException {
        return exclusively("load", timeout.multipliedBy(ALL_ROWS), () -> complete(plugin.load()));
    }

    @Override
    public void commit(List<StoreChange> batch, Durability durability) throws StoreException {
        exclusively("commit", timeout, () -> {
            plugin.commit(batch, durability);
            return true;
        });
    }

    @Override
    public List<StoredEntry> read(long aboveInode, int bytes) throws StoreException {
        return exclusively("read", timeout, () -> complete(plugin.read(aboveInode, bytes)));
    }

    @Override
    public void examine() throws StoreException {
        call("examine", EXAMINE_TIMEOUT, () -> {
            plugin.examine();
            return true;
        });
    }

    @Override
    public void replace(List<StoredEntry> rows) throws StoreException {
        exclusively("replace", timeout.multipliedBy(ALL_ROWS), () -> {
            plugin.replace(rows);
            return true;
        });
    }

    /** Copies the list, which may be plugin code too. */
    private static @Nullable List<StoredEntry> complete(@Nullable List<StoredEntry> rows) {
        if (rows == null) {
            return null;
        }
        var copy = List.copyOf(rows);
        for (var row : copy) {
            Objects.requireNonNull(row.name(), "the name of a row is null");
            Objects.requireNonNull(row.data(), "the data of a row is null");
        }
        return copy;
    }

    private <T> T exclusively(String method, Duration limit, PluginCalls.Call<T> call) throws StoreException {
        return call(method, limit, () -> {
            if (!inUse.compareAndSet(false, true)) {
                throw new StoreException(this + ": an earlier call is still blocked; update or remove the plugin");
            }
            try {
                return call.call();
            } finally {
                inUse.set(false);
            }
        });
    }

    private <T> T call(String method, Duration limit, PluginCalls.Call<T> call) throws StoreException {
        try {
            return PluginCalls.call(origin, "TreeStore." + method, limit, StoreException.class, call);
        } catch (PluginFaultException e) {
            throw new StoreException(e.getMessage() + "; update or remove the plugin", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(this + ": TreeStore." + method + " was interrupted", e);
        }
    }

    @Override
    public String toString() {
        return "the store of plugin " + origin;
    }
}
