package org.quorate.transport.session;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.containment.PluginOrigin;
import org.quorate.link.compress.Compression;

/** Collects the compression services for a {@link LinkSession.Kind}, and guards those of plugins. Thread safe. */
public final class CompressionModels {
    private final List<Compression> models = new CopyOnWriteArrayList<>();
    private final Map<Object, Compression> byService = Collections.synchronizedMap(new IdentityHashMap<>());

    /** Creates an empty collection. */
    public CompressionModels() {}

    /** Returns a live view. Built-in models come first, and the link layer uses the first model with an id. */
    public List<Compression> list() {
        return Collections.unmodifiableList(models);
    }

    /** Adds a service, unless it fails to describe itself. May block for a few seconds. */
    public void add(org.quorate.spi.compression.Compression service) {
        add(service, new Adapter(service));
    }

    /** Adds a service of the link layer's own interface in the same way. */
    public void add(Compression service) {
        add(service, service);
    }

    private void add(Object service, Compression model) {
        var origin = PluginOrigin.of(service);
        if (origin.builtIn()) {
            byService.put(service, model);
            models.addFirst(model);
        } else {
            PluginCompression.of(origin, model, models::remove).ifPresent(guarded -> {
                byService.put(service, guarded);
                models.add(guarded);
            });
        }
    }

    /** Removes a service of either interface. */
    public void remove(Object service) {
        var model = byService.remove(service);
        models.remove(model);
        if (model instanceof PluginCompression guarded) {
            guarded.close();
        }
    }

    /** The link layer is a core, and depends on no other bundle. */
    private record Adapter(org.quorate.spi.compression.Compression service) implements Compression {
        @Override
        public String name() {
            return service.name();
        }

        @Override
        public int model() {
            return service.model();
        }

        @Override
        public boolean isAvailable() {
            return service.isAvailable();
        }

        @Override
        public int compress(byte[] in, int length, int level, byte[] out) {
            return service.compress(in, length, level, out);
        }

        @Override
        public int decompress(byte[] in, int at, int length, byte[] out) {
            return service.decompress(in, at, length, out);
        }
    }
}
