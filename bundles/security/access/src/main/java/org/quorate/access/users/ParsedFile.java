package org.quorate.access.users;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.access.files.TreeFiles;

/** A file of the cluster file system that is read on every call, and parsed only when its content has changed. Thread safe. */
final class ParsedFile<T> {
    private record Version<T>(String text, T value) {}

    private final TreeFiles files;
    private final String path;
    private final Function<String, T> parser;
    private volatile @Nullable Version<T> last;

    ParsedFile(TreeFiles files, String path, Function<String, T> parser) {
        this.files = files;
        this.path = path;
        this.parser = parser;
    }

    T current() {
        var text = files.text(path);
        var version = last;
        if (version == null || !version.text().equals(text)) {
            version = new Version<>(text, parser.apply(text));
            last = version;
        }
        return version.value();
    }
}
