package org.quorate.clusterfs.nio;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/** The names of a directory at one moment, in their order. */
final class Listing implements DirectoryStream<Path> {
    private final Iterator<Path> paths;
    private boolean closed;
    private boolean begun;

    Listing(TreePath directory, List<String> names, Filter<? super Path> filter) {
        paths = names.stream()
                .takeWhile(_ -> !closed)
                .<Path>map(name -> directory.resolve(name))
                .filter(path -> accepts(filter, path))
                .iterator();
    }

    private static boolean accepts(Filter<? super Path> filter, Path path) {
        try {
            return filter.accept(path);
        } catch (IOException e) {
            throw new DirectoryIteratorException(e);
        }
    }

    @Override
    public Iterator<Path> iterator() {
        if (begun || closed) {
            throw new IllegalStateException("the directory stream is closed or was already iterated");
        }
        begun = true;
        return paths;
    }

    @Override
    public void close() {
        closed = true;
    }
}
