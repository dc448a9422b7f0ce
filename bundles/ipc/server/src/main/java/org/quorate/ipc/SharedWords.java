package org.quorate.ipc;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Changes 32-bit words in memory that a client can truncate. A direct access, or one by {@code sem_post}, would raise SIGBUS and end the
 * JVM. The kernel's {@code FUTEX_WAKE_OP} is atomic too, but returns an error instead.
 */
final class SharedWords {
    /** The size of {@code sem_t}. Its first word is the count, on which waiters sleep. */
    static final int SEMAPHORE_BYTES = 32;

    private static final int FUTEX_WAKE_OP = 5;
    private static final int SET = 0;
    private static final int ADD = 1;
    private static final int ADD_POWER_OF_TWO = 9;

    /** An operand has 12 bits, with a sign. */
    private static final int MAX_OPERAND = 2047;

    private static final int FUTEX = switch (System.getProperty("os.arch")) {
        case "amd64" -> 202;
        case "aarch64" -> 98;
        default -> -1;
    };

    private SharedWords() {}

    /** Returns the bytes of a semaphore that processes share, with a count of 0. */
    static MemorySegment semaphore(Arena arena) throws IOException {
        var semaphore = arena.allocate(SEMAPHORE_BYTES, Long.BYTES);
        IpcCall.SEM_INIT.checked(semaphore.address(), 1, 0);
        return semaphore;
    }

    /** Checks that {@link #add} changes the count of a semaphore of this machine's C library. */
    static void checkPlatform() throws IOException {
        try (var arena = Arena.ofConfined()) {
            var semaphore = semaphore(arena);
            var count = arena.allocate(JAVA_INT);
            if (FUTEX > 0) {
                add(semaphore.address(), 3);
                IpcCall.SEM_GETVALUE.checked(semaphore.address(), count.address());
            }
            if (count.get(JAVA_INT, 0) != 3) {
                throw new IOException(
                        "the semaphores of this platform are not supported; use x86-64 or AArch64 with glibc");
            }
        }
    }

    /** Stores a value from 0 to 2047. */
    static void set(long address, int value) throws IOException {
        apply(address, SET, value);
    }

    /** Adds in one or more atomic steps, and wakes the threads that wait for the word. */
    static void add(long address, int amount) throws IOException {
        for (int rest = amount; rest != 0; ) {
            if (rest > MAX_OPERAND) {
                int power = Integer.highestOneBit(rest);
                apply(address, ADD_POWER_OF_TWO, Integer.numberOfTrailingZeros(power));
                rest -= power;
            } else {
                int step = Math.max(rest, -MAX_OPERAND);
                apply(address, ADD, step);
                rest -= step;
            }
        }
    }

    private static void apply(long address, int operation, int operand) throws IOException {
        int encoded = (operation << 28) | ((operand & 0xFFF) << 12);
        if (IpcCall.SYSCALL.call(FUTEX, address, FUTEX_WAKE_OP, Integer.MAX_VALUE, 0, address, encoded) < 0) {
            throw new IOException("it has truncated the header of a ring");
        }
    }
}
