package org.quorate.ipc;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.util.OptionalInt;

/** The users and groups of this machine. A lookup can block, because it may ask a directory server. */
public final class SystemAccounts {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int ENTRY_BYTES = 64;

    /** Both {@code struct passwd} and {@code struct group} have their ID after two pointers. */
    private static final int ID_OFFSET = 16;

    private SystemAccounts() {}

    /** Returns the effective user of this process. */
    public static int ownUser() {
        return IpcCall.GETEUID.call();
    }

    /** Returns the ID for a user's name or number; empty if there is no such name. */
    public static OptionalInt user(String name) {
        return find(IpcCall.GETPWNAM_R, name);
    }

    /** Returns the ID for a group's name or number; empty if there is no such name. */
    public static OptionalInt group(String name) {
        return find(IpcCall.GETGRNAM_R, name);
    }

    private static OptionalInt find(IpcCall lookup, String name) {
        if (name.matches("[0-9]{1,10}") && Long.parseLong(name) < 0xFFFFFFFFL) {
            return OptionalInt.of(Integer.parseUnsignedInt(name));
        }
        try (var arena = Arena.ofConfined()) {
            var entry = arena.allocate(ENTRY_BYTES, Long.BYTES);
            var found = arena.allocate(JAVA_LONG);
            lookup.call(
                    arena.allocateFrom(name).address(),
                    entry.address(),
                    arena.allocate(BUFFER_BYTES).address(),
                    BUFFER_BYTES,
                    found.address());
            return found.get(JAVA_LONG, 0) == 0 ? OptionalInt.empty() : OptionalInt.of(entry.get(JAVA_INT, ID_OFFSET));
        }
    }
}
