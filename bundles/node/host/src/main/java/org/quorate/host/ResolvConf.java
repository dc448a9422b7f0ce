package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The search domains and name servers in {@code resolv.conf}. An edit preserves the bytes of all other lines. */
final class ResolvConf {
    /** The UTF-8 byte order mark, read as ISO 8859-1, which maps each byte to one character. */
    private static final String BOM = "\u00ef\u00bb\u00bf";

    private static final String NAMESERVER = "nameserver";
    private static final Set<String> SEARCH = Set.of("search", "domain");

    private final String bom;

    /** Each line includes its terminator. */
    private final List<String> lines;

    ResolvConf(byte[] content) {
        var text = new String(content, ISO_8859_1);
        bom = text.startsWith(BOM) ? BOM : "";
        lines = Stream.of(text.substring(bom.length()).split("(?<=\n)"))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Returns the domains, separated by spaces. As in the resolver, the last {@code search} or {@code domain} line applies. */
    Optional<String> search() {
        return lines.reversed().stream()
                .filter(line -> SEARCH.contains(keyword(line)))
                .map(ResolvConf::value)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    List<String> servers() {
        return lines.stream()
                .filter(line -> keyword(line).equals(NAMESERVER))
                .map(line -> value(line).split(" ", 2)[0])
                .filter(address -> !address.isEmpty())
                .toList();
    }

    /** Returns the content with these domains and servers, in the place of the previous ones. */
    byte[] with(String search, List<String> servers) {
        var next = new ArrayList<>(lines);
        var domains = String.join(" ", search.strip().split(" +"));
        if (!search().equals(Optional.of(domains))) {
            replace(next, SEARCH, "search", List.of(domains));
        }
        replace(next, Set.of(NAMESERVER), NAMESERVER, servers);
        return (bom + String.join("", next)).getBytes(ISO_8859_1);
    }

    /** New lines end with LF even in a CRLF file, because the resolver takes CR as part of the value. */
    private static void replace(List<String> lines, Set<String> keywords, String keyword, List<String> values) {
        var pending = new ArrayList<>(values);
        for (var each = lines.listIterator(); each.hasNext(); ) {
            var line = each.next();
            if (!keywords.contains(keyword(line))) {
                continue;
            }
            if (pending.isEmpty()) {
                each.remove();
            } else {
                var value = pending.removeFirst();
                if (!value(line).equals(value)) {
                    each.set(keyword + " " + value + "\n");
                }
            }
        }
        if (!pending.isEmpty() && !lines.isEmpty() && !lines.getLast().endsWith("\n")) {
            lines.add(lines.removeLast() + "\n");
        }
        pending.forEach(value -> lines.add(keyword + " " + value + "\n"));
    }

    /** The resolver ignores an indented line, so its keyword is empty. */
    private static String keyword(String line) {
        return line.split("\\s", 2)[0];
    }

    private static String value(String line) {
        return line.substring(keyword(line).length())
                .split("[#;]", 2)[0]
                .strip()
                .replaceAll("\\s+", " ");
    }
}
