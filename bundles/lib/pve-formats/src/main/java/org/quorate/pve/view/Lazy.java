package org.quorate.pve.view;

import java.lang.ref.SoftReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is computed when it is first needed. The garbage collector may discard it, so no amount of configuration can fill the heap. */
final class Lazy<T> {
    private final Supplier<T> compute;
    private volatile @Nullable SoftReference<T> value;

    Lazy(Supplier<T> compute) {
        this.compute = compute;
    }

    T get() {
        var known = peek();
        return known != null ? known : computeOnce();
    }

    private @Nullable T peek() {
        var reference = value;
        return reference == null ? null : reference.get();
    }

    private synchronized T computeOnce() {
        var known = peek();
        if (known == null) {
            known = compute.get();
            value = new SoftReference<>(known);
        }
        return known;
    }
}
