package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.formats.InvisibleCharacters;

/** The stanzas of {@code /etc/network/interfaces} and of the files that it includes, as interfaces(5) describes them. */
final class InterfacesFile {
    private static final Set<String> OTHER_STANZAS = Set.of("mapping", "rename", "no-auto-down", "no-scripts", "vlan");

    private final List<Stanza> stanzas = new ArrayList<>();
    private final Set<String> automatic = new HashSet<>();
    private final List<String> problems = new ArrayList<>();
    private final Set<Path> visited = new HashSet<>();

    /**
     * One {@code iface} stanza.
     *
     * @param family empty if the header has none, which ifupdown2 allows
     * @param options the values of each option, whose name has {@code -} in place of {@code _}
     */
    record Stanza(
            String name, String family, String method, Map<String, List<String>> options, List<String> comments) {}

    /** Reads the file, which need not exist. */
    InterfacesFile(Path file) {
        read(file.toAbsolutePath());
    }

    List<Stanza> stanzas() {
        return stanzas;
    }

    boolean isAutomatic(String name) {
        return automatic.contains(name);
    }

    /** Returns the ignored lines and unreadable files. */
    List<String> problems() {
        return problems;
    }

    private void read(Path file) {
        try {
            if (Files.isRegularFile(file) && visited.add(file.toRealPath())) {
                parse(
                        file,
                        new String(Files.readAllBytes(file), UTF_8)
                                .replaceFirst("^\uFEFF", "")
                                .lines()
                                .toList());
            }
        } catch (IOException e) {
            problems.add(file + ": cannot be read: " + e);
        }
    }

    private void parse(Path file, List<String> lines) {
        Stanza current = null;
        int next = 0;
        while (next < lines.size()) {
            var place = file + ": line " + (next + 1) + ": ";
            var line = lines.get(next++).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                if (current != null && !line.isEmpty() && !lines.get(next - 2).isBlank()) {
                    current.comments().add(line.substring(1));
                }
                current = line.isEmpty()
                                || current == null
                                || !lines.get(next - 2).isBlank()
                        ? current
                        : withoutComments(current);
                continue;
            }
            while (line.endsWith("\\") && next < lines.size()) {
                line = line.substring(0, line.length() - 1) + " "
                        + lines.get(next++).strip();
            }
            InvisibleCharacters.find(line).ifPresent(name -> problems.add(place + "contains " + name + "; remove it"));
            current = apply(file, place, List.of(line.split("\\s+")), current);
        }
    }

    /** A comment after an empty line describes what follows, so the stanza takes further options but no further comments. */
    private static Stanza withoutComments(Stanza stanza) {
        return new Stanza(stanza.name(), stanza.family(), stanza.method(), stanza.options(), new ArrayList<>());
    }

    /** Returns the stanza that the next line belongs to. */
    private @Nullable Stanza apply(Path file, String place, List<String> words, @Nullable Stanza current) {
        var keyword = words.getFirst();
        var arguments = words.subList(1, words.size());
        if (keyword.equals("iface") && !arguments.isEmpty()) {
            stanzas.add(stanza(arguments));
            return stanzas.getLast();
        }
        if (OTHER_STANZAS.contains(keyword)) {
            return stanza(words); // collects the options, and is not listed
        }
        if (keyword.equals("auto") || keyword.equals("allow-auto") || keyword.equals("allow-ovs")) {
            automatic.addAll(arguments);
        } else if (keyword.equals("source") || keyword.equals("source-directory")) {
            var suffix = keyword.equals("source") ? "" : "/*";
            arguments.forEach(pattern -> include(place, file.resolveSibling(pattern + suffix), !suffix.isEmpty()));
        } else if (current != null && !keyword.startsWith("allow-")) {
            current.options()
                    .computeIfAbsent(keyword.replace('_', '-'), _ -> new ArrayList<>())
                    .add(String.join(" ", arguments));
            return current;
        } else if (!keyword.startsWith("allow-")) {
            problems.add(place + "is ignored, because it is outside an iface stanza");
        }
        return null;
    }

    private static Stanza stanza(List<String> header) {
        return new Stanza(
                header.getFirst(),
                header.size() > 1 ? header.get(1) : "",
                header.size() > 2 ? header.get(2) : "",
                new HashMap<>(),
                new ArrayList<>());
    }

    /** Only the last component of the path may have wildcards. */
    private void include(String place, Path pattern, boolean plainNamesOnly) {
        var directory = pattern.getParent();
        if (directory == null || !Files.isDirectory(directory)) {
            return;
        }
        var files = new TreeSet<Path>();
        try (var matches = Files.newDirectoryStream(directory, String.valueOf(pattern.getFileName()))) {
            matches.forEach(files::add);
        } catch (IOException | PatternSyntaxException e) {
            problems.add(place + "cannot include " + pattern + ": " + e);
        }
        files.stream()
                .filter(file ->
                        String.valueOf(file.getFileName()).matches(plainNamesOnly ? "[A-Za-z0-9_-]+" : "[^.].*"))
                .forEach(this::read);
    }
}
