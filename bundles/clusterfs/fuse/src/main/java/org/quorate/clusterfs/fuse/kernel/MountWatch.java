package org.quorate.clusterfs.fuse.kernel;

import java.lang.foreign.Arena;
import org.quorate.support.MountTable;

/** Waits for changes of the mount table. Confined to one thread, except for {@link #wake}. */
public final class MountWatch implements AutoCloseable {
    private int table = -1;
    private int wakeup = -1;

    /**
     * Waits until the table has changed or {@link #wake} was called since the previous return. The first call only opens the descriptors.
     * While they cannot be opened, every call returns immediately, so that the caller polls.
     */
    public void await() {
        if (table < 0 || wakeup < 0) {
            open();
        } else if (MountCalls.await(wakeup, table)) {
            try (var arena = Arena.ofConfined()) {
                var counter = new NativeBuffer(arena, Long.BYTES);
                MountCalls.read(wakeup, counter.segment, counter.errno);
            }
        }
    }

    private synchronized void open() {
        close();
        table = MountCalls.open(MountTable.OWN.file().toString(), MountCalls.O_RDONLY | MountCalls.O_CLOEXEC);
        wakeup = MountCalls.eventfd();
    }

    /** Ends the current or the next wait. */
    public synchronized void wake() {
        if (wakeup >= 0) {
            try (var arena = Arena.ofConfined()) {
                var increment = new NativeBuffer(arena, Long.BYTES);
                increment.bytes().putLong(0, 1);
                MountCalls.write(wakeup, increment.segment, Long.BYTES, increment.errno);
            }
        }
    }

    @Override
    public synchronized void close() {
        for (int descriptor : new int[] {table, wakeup}) {
            if (descriptor >= 0) {
                MountCalls.close(descriptor);
            }
        }
        table = -1;
        wakeup = -1;
    }
}
