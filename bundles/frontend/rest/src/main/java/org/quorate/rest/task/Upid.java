package org.quorate.rest.task;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a task: {@code UPID:NODE:PID:PSTART:STARTTIME:TYPE:ID:USER:}, with numbers in hexadecimal.
 *
 * @param processStart tells it from a later process with the same id: seconds since 1970
 * @param start seconds since 1970
 * @param subject what it is about, a cluster for instance
 */
record Upid(String node, long pid, long processStart, long start, String type, String subject, String user) {
    static final String PATTERN = "UPID:([a-zA-Z0-9-]{1,63}):([0-9A-F]{8}):([0-9A-F]{8}):([0-9A-F]{8}):([a-z]{1,32}):"
            + "([a-zA-Z0-9.-]{0,64}):([^\\s:/]{1,128}):";

    private static final Pattern TEXT = Pattern.compile(PATTERN);
    private static final int HEX = 16;

    /** Absent if it is none. */
    static Optional<Upid> of(String text) {
        var parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new Upid(
                        parts.group(1),
                        Long.parseLong(parts.group(2), HEX),
                        Long.parseLong(parts.group(3), HEX),
                        Long.parseLong(parts.group(4), HEX),
                        parts.group(5),
                        parts.group(6),
                        parts.group(7)))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return "UPID:%s:%08X:%08X:%08X:%s:%s:%s:".formatted(node, pid, processStart, start, type, subject, user);
    }
}
