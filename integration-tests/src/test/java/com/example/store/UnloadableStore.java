package com.example.store;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.propertytypes.ServiceRanking;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoredEntry;
import org.quorate.spi.store.TreeStore;

/** A store in memory. The bundle's header {@code Bug} names the step that throws an error: {@code open} or {@code load}. */
@Component
@ServiceRanking(100)
public final class UnloadableStore implements TreeStore {
    private final Map<Long, StoredEntry> rows = new HashMap<>();
    private final String bug;

    @Activate
    public UnloadableStore(BundleContext context) {
        bug = String.valueOf(context.getBundle().getHeaders().get("Bug"));
        failIn("open");
    }

    private void failIn(String step) {
        if (bug.equals(step)) {
            throw new NoClassDefFoundError("com/example/Missing");
        }
    }

    @Override
    public synchronized List<StoredEntry> load() {
        failIn("load");
        return List.copyOf(rows.values());
    }

    @Override
    public synchronized void commit(List<StoreChange> batch, Durability durability) {
        for (var change : batch) {
            switch (change) {
                case StoreChange.Put(var row) -> rows.put(row.inode(), row);
                case StoreChange.Delete(long inode) -> rows.remove(inode);
            }
        }
    }
}
