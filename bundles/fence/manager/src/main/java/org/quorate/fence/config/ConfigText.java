package org.quorate.fence.config;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The lines of a fence configuration, valid or not, for display. A value is shown only if its parameter is known not to be secret: a
 * misspelled key, a stray word or a comment may hold a password too.
 */
public final class ConfigText {
    /** Replaces what is not shown. */
    public static final String MASK = "***";

    /** The keys that are not passed to the agent. */
    public static final Set<String> OWN_KEYS = Set.of("node", "action", "unfence");

    private final List<String> lines;
    private final Map<String, String> agentsByDevice = new HashMap<>();

    /** Decides which values are shown. */
    public interface PublicKeys {
        /** Returns whether the agent has the parameter, and it is not secret. */
        boolean contains(String agent, String key);
    }

    /** Splits the text as {@link FenceConfig#parse} does. */
    public ConfigText(String text) {
        lines = text.replaceFirst("^\\uFEFF", "").lines().toList();
        for (var line : lines) {
            var words = words(line);
            if (words.size() >= 3 && words.getFirst().equals("device")) {
                agentsByDevice.putIfAbsent(words.get(1), words.get(2));
            }
        }
    }

    /** Returns the agents that the {@code device} lines name. */
    public Set<String> agents() {
        return new TreeSet<>(agentsByDevice.values());
    }

    /** Returns all lines, masked. */
    public List<String> masked(PublicKeys keys) {
        return lines.stream().map(line -> masked(line, keys)).toList();
    }

    /** Returns the lines that another text removes and adds, masked. A line is listed even if only its secret differs. */
    public List<String> differenceTo(ConfigText next, PublicKeys keys) {
        var result = new ArrayList<String>();
        var added = new ArrayList<String>(); // within a run of changed lines, these follow the removed ones
        int end = 0;
        for (var delta : DiffUtils.diff(lines, next.lines, new MyersDiffWithLinearSpace<String>())
                .getDeltas()) {
            var source = delta.getSource();
            if (source.getPosition() > end) {
                result.addAll(added);
                added.clear();
            }
            end = source.getPosition() + source.size();
            list("-", source.getPosition(), source.size(), keys, result);
            next.list("+", delta.getTarget().getPosition(), delta.getTarget().size(), keys, added);
        }
        result.addAll(added);
        return result;
    }

    private void list(String sign, int first, int count, PublicKeys keys, List<String> result) {
        for (int at = first; at < first + count; at++) {
            result.add((sign + (at + 1) + ": " + masked(lines.get(at), keys)).stripTrailing());
        }
    }

    private String masked(String line, PublicKeys keys) {
        var words = words(line);
        if (words.isEmpty()) {
            return line.isBlank() ? "" : line.strip().startsWith("#") ? "# " + MASK : MASK;
        }
        int positional = switch (words.getFirst()) {
            case "device" -> 3;
            case "connect" -> 2;
            default -> 0;
        };
        if (positional == 0 || words.size() < 3) {
            return MASK;
        }
        var agent = positional == 3 ? words.get(2) : agentsByDevice.getOrDefault(words.get(1), "");
        var shown = words.stream()
                .limit(positional)
                .map(FenceConfig::shown)
                .collect(Collectors.toCollection(ArrayList::new));
        for (var word : words.subList(positional, words.size())) {
            var pair = word.split("=", 2);
            if (!OWN_KEYS.contains(pair[0]) && !keys.contains(agent, pair[0])) {
                shown.add(pair.length == 2 ? pair[0] + "=" + MASK : MASK);
            } else {
                shown.add(pair.length == 2 ? pair[0] + "=" + quoted(pair[1]) : word);
            }
        }
        return String.join(" ", shown);
    }

    /** Quotes a value if the tokenizer would otherwise change it. */
    static String quoted(String value) {
        return value.matches("[^\\p{javaWhitespace}\\p{Z}\\p{C}\"'\\\\]+")
                ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Returns no words for a line that cannot be split. */
    private static List<String> words(String line) {
        try {
            return new LineTokenizer().split(line);
        } catch (FenceConfigException _) {
            return List.of();
        }
    }
}
