package org.quorate.plugin.kit;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Change;

/** The files of a {@link MemoryTree} as a map. Iteration is over a read-only snapshot, sorted by path. */
final class FileMap<V> extends AbstractMap<String, V> {
    private final MemoryTree tree;
    private final Function<byte[], V> decode;
    private final Function<V, byte[]> encode;

    FileMap(MemoryTree tree, Function<byte[], V> decode, Function<V, byte[]> encode) {
        this.tree = tree;
        this.decode = decode;
        this.encode = encode;
    }

    @Override
    public Set<Map.Entry<String, V>> entrySet() {
        var files = new TreeMap<String, V>();
        tree.entries()
                .filter(entry -> !entry.isDirectory())
                .forEach(file -> files.put(file.path(), decode.apply(file.content())));
        return Collections.unmodifiableMap(files).entrySet();
    }

    @Override
    public @Nullable V put(String path, V content) {
        synchronized (tree) {
            var previous = get(path);
            for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
                var _ = tree.apply(new Change.Mkdir(path.substring(0, slash))); // refused if it exists
            }
            var error = tree.checkTarget(path, false)
                    .or(() -> tree.apply(MemoryTree.replacement(path, encode.apply(content))));
            if (error.isPresent()) {
                throw new IllegalArgumentException("cannot put " + path + ": " + error.get());
            }
            return previous;
        }
    }

    @Override
    public @Nullable V remove(Object path) {
        var previous = get(path);
        if (previous != null) {
            var _ = tree.apply(new Change.Delete((String) path));
        }
        return previous;
    }

    @Override
    public void clear() {
        keySet().forEach(this::remove);
    }
}
