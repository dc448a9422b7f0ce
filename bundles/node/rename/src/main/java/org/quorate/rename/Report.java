package org.quorate.rename;

import java.util.List;
import java.util.stream.Stream;

/**
 * The reply of one member. Each item is one line.
 *
 * @param shared the changes of the cluster file system, which several members may report alike
 * @param local the changes of the member's machine
 * @param problems why the requested step is not possible, or not complete yet
 */
record Report(List<String> shared, List<String> local, List<String> problems) {
    /** The step is complete. */
    static final Report DONE = new Report(List.of(), List.of(), List.of());

    /** Keeps a reply below the size limit of a message. */
    private static final int MAX_CHANGES = 10_000;

    static Report of(List<String> problems) {
        return new Report(List.of(), List.of(), problems);
    }

    String encode() {
        var omitted = Stream.of("make " + (shared.size() - MAX_CHANGES) + " more changes")
                .filter(_ -> shared.size() > MAX_CHANGES);
        var lines = Stream.of(
                tagged("s", Stream.concat(shared.stream().limit(MAX_CHANGES), omitted)),
                tagged("l", local.stream()),
                tagged("p", problems.stream()));
        return String.join("\n", lines.flatMap(part -> part).toList());
    }

    private static Stream<String> tagged(String tag, Stream<String> lines) {
        return lines.map(line -> tag + line.replaceAll("\\R", " "));
    }

    static Report decode(String text) {
        return new Report(tagged("s", text), tagged("l", text), tagged("p", text));
    }

    private static List<String> tagged(String tag, String text) {
        return text.lines()
                .filter(line -> line.startsWith(tag))
                .map(line -> line.substring(tag.length()))
                .toList();
    }
}
