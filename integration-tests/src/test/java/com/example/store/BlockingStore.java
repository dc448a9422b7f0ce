package com.example.store;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.propertytypes.ServiceRanking;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.spi.store.TreeStore;

/**
 * A store in the file that the header {@code Rows} names. The header {@code Bug} or the setting {@code bug} names the step that never
 * returns: {@code open} or {@code load}.
 */
@Component(configurationPid = "blocking")
@ServiceRanking(100)
public final class BlockingStore implements TreeStore {
    private final Map<Long, StoredEntry> rows = new HashMap<>();
    private final Path file;
    private final Object bug;

    @Activate
    public BlockingStore(BundleContext context, Map<String, Object> settings) {
        var headers = context.getBundle().getHeaders();
        file = Path.of(headers.get("Rows"));
        bug = settings.getOrDefault("bug", String.valueOf(headers.get("Bug")));
        blockIn("open");
    }

    private void blockIn(String step) {
        if (bug.equals(step)) {
            new CompletableFuture<>().join();
        }
    }

    @Override
    public List<StoredEntry> load() throws StoreException {
        blockIn("load");
        if (Files.exists(file)) {
            try (var in = new DataInputStream(Files.newInputStream(file))) {
                for (int left = in.readInt(); left > 0; left--) {
                    var row = new StoredEntry(
                            in.readLong(),
                            in.readLong(),
                            in.readLong(),
                            in.readInt(),
                            in.readInt(),
                            in.readInt(),
                            in.readUTF(),
                            in.readNBytes(in.readInt()));
                    rows.put(row.inode(), row);
                }
            } catch (IOException e) {
                throw new StoreException("cannot read " + file, e);
            }
        }
        return List.copyOf(rows.values());
    }

    @Override
    public void commit(List<StoreChange> batch, Durability durability) throws StoreException {
        for (var change : batch) {
            switch (change) {
                case StoreChange.Put(var row) -> rows.put(row.inode(), row);
                case StoreChange.Delete(long inode) -> rows.remove(inode);
            }
        }
        try (var out = new DataOutputStream(Files.newOutputStream(file))) {
            out.writeInt(rows.size());
            for (var row : rows.values()) {
                out.writeLong(row.inode());
                out.writeLong(row.parent());
                out.writeLong(row.version());
                out.writeInt(row.writer());
                out.writeInt(row.mtimeSeconds());
                out.writeInt(row.type());
                out.writeUTF(row.name());
                out.writeInt(row.data().length);
                out.write(row.data());
            }
        } catch (IOException e) {
            throw new StoreException("cannot write " + file, e);
        }
    }
}
