package org.quorate.node.runtime.feature;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.input.LimitedInput;
import org.quorate.support.DurableFiles;

/** The file {@code etc/quorate.features}, whose lines {@code enable NAME} and {@code disable NAME} override {@code --features}. */
record FeatureFile(Path path) {
    static FeatureFile in(Path home) {
        return new FeatureFile(home.resolve("etc/quorate.features"));
    }

    /** Returns whether each listed feature is enabled. */
    Map<String, Boolean> read(FeatureIndex index) throws FeatureException {
        var overrides = new TreeMap<String, Boolean>();
        var errors = new ArrayList<String>();
        var lines = lines();
        for (int i = 0; i < lines.size(); i++) {
            var words = words(lines.get(i));
            if (words.isEmpty()) {
                continue;
            }
            try {
                if (words.size() != 2 || !List.of("enable", "disable").contains(words.getFirst())) {
                    throw new FeatureException("expected 'enable NAME' or 'disable NAME'");
                }
                var name = index.feature(words.getLast()).name();
                if (overrides.put(name, words.getFirst().equals("enable")) != null) {
                    throw new FeatureException(name + " is listed twice");
                }
            } catch (FeatureException e) {
                errors.add(path + ":" + (i + 1) + ": " + e.getMessage() + "; correct or delete the line");
            }
        }
        if (!errors.isEmpty()) {
            throw new FeatureException(String.join("\n", errors));
        }
        return overrides;
    }

    /** Replaces the overrides. Comments and unchanged lines are kept. */
    void write(Map<String, Boolean> overrides) throws FeatureException {
        var missing = new ArrayList<String>();
        overrides.forEach((name, enabled) -> missing.add((enabled ? "enable " : "disable ") + name));
        var lines = new ArrayList<String>();
        for (var line : lines()) {
            if (words(line).isEmpty() || missing.remove(String.join(" ", words(line)))) {
                lines.add(line);
            }
        }
        lines.addAll(missing);
        try {
            DurableFiles.writeLines(path, lines);
        } catch (IOException e) {
            throw new FeatureException(
                    path + " cannot be written (" + e + "); check the permissions and the free space");
        }
    }

    private List<String> lines() throws FeatureException {
        try {
            return LimitedInput.text(path).lines().toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw new FeatureException(path + " cannot be read (" + e.getMessage() + "); correct or delete the file");
        }
    }

    private static List<String> words(String line) {
        var text = line.split("#", 2)[0].strip();
        return text.isEmpty() ? List.of() : List.of(text.split("\\s+"));
    }
}
