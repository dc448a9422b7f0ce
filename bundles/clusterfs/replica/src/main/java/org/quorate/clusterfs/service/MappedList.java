package org.quorate.clusterfs.service;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Function;

/** An unmodifiable view that converts an element at each access, so that copies of all files are never in memory at once. */
final class MappedList<F, T> extends AbstractList<T> implements RandomAccess {
    private final List<F> source;
    private final Function<F, T> conversion;

    /** The source must not change afterwards. */
    MappedList(List<F> source, Function<F, T> conversion) {
        this.source = source;
        this.conversion = conversion;
    }

    @Override
    public T get(int index) {
        return conversion.apply(source.get(index));
    }

    @Override
    public int size() {
        return source.size();
    }
}
