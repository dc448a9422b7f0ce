package org.quorate.ipc.corosync;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A limited number of objects that a client refers to by handle. */
final class Handles<T> {
    private final int maximum;
    private final Map<Long, T> open = new LinkedHashMap<>();
    private long last;

    Handles(int maximum) {
        this.maximum = maximum;
    }

    /** Adds an object, and returns the reply with its handle. */
    ByteBuffer open(int replyId, T object) {
        if (open.size() >= maximum) {
            return Status.NO_RESOURCES.message(replyId, 32);
        }
        open.put(++last, object);
        return Status.OK.message(replyId, 32).putLong(last);
    }

    @Nullable
    T get(long handle) {
        return open.get(handle);
    }

    @Nullable
    T remove(long handle) {
        return open.remove(handle);
    }

    Collection<T> all() {
        return open.values();
    }
}
