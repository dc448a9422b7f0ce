package org.quorate.ipc;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Lets one thread wait for a socket, and other threads wake it. */
final class Poller implements AutoCloseable {
    static final short NOTHING = 0;
    static final short READABLE = 1;
    static final short WRITABLE = 4;
    static final int NO_TIMEOUT = -1;

    private static final int ENTRY_BYTES = 8;
    private static final int WANTED_OFFSET = 4;
    private static final int FOUND_OFFSET = 6;

    private final int wakeup = IpcCall.EVENTFD.checked(0, IpcCall.NONBLOCKING_PRIVATE);

    /** Two entries of {@code struct pollfd}, and the counter of the eventfd. */
    private final MemorySegment memory = Arena.ofAuto().allocate(3L * ENTRY_BYTES, Long.BYTES);

    private boolean closed;

    Poller() throws IOException {
        memory.set(JAVA_INT, ENTRY_BYTES, wakeup);
        memory.set(JAVA_SHORT, ENTRY_BYTES + WANTED_OFFSET, READABLE);
    }

    /** Returns whether the socket is ready or closed. May return early. */
    boolean await(UnixSocket socket, int wanted, int timeoutMillis) {
        memory.set(JAVA_INT, 0, wanted == NOTHING ? -1 : socket.descriptor());
        memory.set(JAVA_SHORT, WANTED_OFFSET, (short) wanted);
        if (IpcCall.POLL.call(memory.address(), 2, timeoutMillis) <= 0) {
            return false;
        }
        if (memory.get(JAVA_SHORT, ENTRY_BYTES + FOUND_OFFSET) != 0) {
            IpcCall.EVENTFD_READ.call(wakeup, memory.address() + 2 * ENTRY_BYTES);
        }
        return memory.get(JAVA_SHORT, FOUND_OFFSET) != 0;
    }

    /** Ends the current or the next wait. The lock keeps a late call from using a descriptor that was closed and reused. */
    synchronized void wake() {
        if (!closed) {
            IpcCall.EVENTFD_WRITE.call(wakeup, 1);
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            IpcCall.CLOSE.call(wakeup);
        }
    }
}
