package org.quorate.integration.surface;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The facts that were observed of one distribution, by file and key. In a file, each key is followed by indented facts. A line that begins
 * with {@code PATH:} holds the fields of that path:
 *
 * <pre>
 * GET /version
 *   status=200 reply=object
 *   reply: data=object
 *   reply.data: release=string version=string
 * </pre>
 */
final class Recording {
    static final String STATUS = "status";

    private static final int WIDTH = 140;

    private final Map<String, Map<String, Map<String, String>>> files = new TreeMap<>();

    static Recording read(Path directory) throws IOException {
        var recording = new Recording();
        try (var files = Files.list(directory)) {
            for (var file : files.toList()) {
                recording.parse(file.getFileName().toString(), Files.readAllLines(file));
            }
        }
        return recording;
    }

    void parse(String file, List<String> lines) {
        Map<String, String> facts = new TreeMap<>();
        for (var line : lines) {
            if (!line.startsWith(" ")) {
                facts = new TreeMap<>();
                put(file, line, facts);
                continue;
            }
            var prefix = "";
            for (var word : line.strip().split(" ", -1)) {
                int equals = word.lastIndexOf('=');
                if (equals >= 0) {
                    facts.put(prefix + word.substring(0, equals), word.substring(equals + 1));
                } else if (word.endsWith(":")) {
                    prefix = word.substring(0, word.length() - 1) + ".";
                } else {
                    facts.put(word, "");
                }
            }
        }
    }

    synchronized void put(String file, String key, Map<String, String> facts) {
        files.computeIfAbsent(file, _ -> new LinkedHashMap<>()).put(key, facts);
    }

    Iterable<String> files() {
        return files.keySet();
    }

    /** Returns the facts of a file by key; empty if the file does not exist. */
    Map<String, Map<String, String>> entries(String file) {
        return files.getOrDefault(file, Map.of());
    }

    void write(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (var file : files()) {
            var text = new StringBuilder();
            entries(file).forEach((key, facts) -> text.append(key).append('\n').append(format(facts)));
            Files.writeString(directory.resolve(file), text);
        }
    }

    private static String format(Map<String, String> facts) {
        var byParent = new TreeMap<String, Map<String, String>>();
        facts.forEach((name, value) -> {
            int dot = name.lastIndexOf('.');
            byParent.computeIfAbsent(dot < 0 ? "" : " " + name.substring(0, dot) + ":", _ -> new TreeMap<>())
                    .put(name.substring(dot + 1), value);
        });
        var text = new StringBuilder();
        byParent.forEach((parent, fields) -> {
            var line = new StringBuilder(" " + parent);
            fields.forEach((name, value) -> {
                var word = value.isEmpty() ? " " + name : " " + name + "=" + value;
                if (line.length() + word.length() > WIDTH && line.length() > parent.length() + 1) {
                    text.append(line).append('\n');
                    line.setLength(parent.length() + 1);
                }
                line.append(word);
            });
            text.append(line).append('\n');
        });
        return text.toString();
    }
}
