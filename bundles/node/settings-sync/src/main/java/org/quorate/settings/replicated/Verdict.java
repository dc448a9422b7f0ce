package org.quorate.settings.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.input.Excerpt;

/**
 * What a node reports about the settings of plugins. The status value has the version in its first line, and then a line
 * {@code PID REASON} for each refusal.
 *
 * @param version the node has applied or refused all changes up to this version of the cluster file system
 * @param refusals the reasons by PID
 */
record Verdict(long version, Map<String, String> refusals) {
    static final String KEY = "quorate-plugin-settings";

    private static final int MAX_REASON_CHARS = 600;
    private static final int MAX_REFUSALS = 20;

    byte[] encode() {
        return refusals.entrySet().stream()
                .limit(MAX_REFUSALS)
                .map(refusal -> "\n" + refusal.getKey() + " "
                        + Excerpt.of(refusal.getValue(), MAX_REASON_CHARS).replaceAll("\\R", " "))
                .collect(Collectors.joining("", Long.toString(version), ""))
                .getBytes(UTF_8);
    }

    /** Returns empty for the value of a node that does not test settings. */
    static Optional<Verdict> decode(byte[] value) {
        var lines = new String(value, UTF_8).lines().toList();
        if (lines.isEmpty() || !lines.getFirst().matches("[0-9]{1,18}")) {
            return Optional.empty();
        }
        var refusals = new TreeMap<String, String>();
        lines.stream()
                .skip(1)
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words -> refusals.put(words[0], words[1]));
        return Optional.of(new Verdict(Long.parseLong(lines.getFirst()), refusals));
    }
}
