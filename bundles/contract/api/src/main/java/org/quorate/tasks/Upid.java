package org.quorate.tasks;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The unique ID of a task: {@code UPID:NODE:PID:PSTART:STARTTIME:TYPE:ID:USER:}, with hexadecimal numbers.
 *
 * @param node the name of the node that runs the task
 * @param pid the process ID
 * @param processStart the start of the process in seconds since 1970, which distinguishes it from a later process with the same ID
 * @param start the start of the task in seconds since 1970
 * @param type the operation, such as {@code clustercreate}
 * @param subject the object of the operation, such as a cluster name; may be empty
 * @param user the user or token that started the task
 */
public record Upid(String node, long pid, long processStart, long start, String type, String subject, String user) {
    /** The regular expression that matches the text form. */
    public static final String PATTERN =
            "UPID:([a-zA-Z0-9-]{1,63}):([0-9A-F]{8}):([0-9A-F]{8}):([0-9A-F]{8}):([a-z]{1,32}):"
                    + "([a-zA-Z0-9.-]{0,64}):([^\\s:/]{1,128}):";

    private static final Pattern TEXT = Pattern.compile(PATTERN);
    private static final int HEX = 16;

    /** Parses the text form; returns empty if the text is not a UPID. */
    public static Optional<Upid> parse(String text) {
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
