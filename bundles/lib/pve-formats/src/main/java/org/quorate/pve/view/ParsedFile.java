package org.quorate.pve.view;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.tree.TreeFile;
import org.quorate.tree.TreeSnapshot;

/** Parses a file once for each content. All callers share the result, which must therefore be immutable. Thread safe. */
public final class ParsedFile<T> {
    private final TreeFile absent;
    private final Function<byte[], T> parser;
    private volatile @Nullable Version<T> last;

    private record Version<T>(TreeFile file, T value) {}

    /** Creates the cache of one path. The parser receives no bytes for a missing file. */
    public ParsedFile(String path, Function<byte[], T> parser) {
        this.absent = new TreeFile(path, 0, 0, 0, new byte[0]);
        this.parser = parser;
    }

    /** Returns the value of the file in a snapshot. */
    public T in(TreeSnapshot snapshot) {
        var file = snapshot.file(absent.path()).orElse(absent);
        var known = last;
        return known != null && known.file().equals(file) ? known.value() : update(file);
    }

    private synchronized T update(TreeFile file) {
        var known = last;
        var value = known != null && known.file().hasSameContent(file) ? known.value() : parser.apply(file.content());
        last = new Version<>(file, value);
        return value;
    }
}
