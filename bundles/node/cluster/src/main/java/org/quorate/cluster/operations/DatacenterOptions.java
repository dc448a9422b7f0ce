package org.quorate.cluster.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.Digest;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.TextEncoding;

/** Converts between {@code datacenter.cfg} and the API. The option {@code description} stands for the comment lines of the file. */
final class DatacenterOptions {
    static final String DESCRIPTION = "description";

    /** The options that the API returns as objects. */
    static final Set<String> OBJECTS = Set.of(
            "crs",
            "ha",
            "migration",
            "next-id",
            "notify",
            "replication",
            "tag-style",
            "u2f",
            "user-tag-access",
            "webauthn");

    /** The option that the API returns as an array. */
    static final String TAGS = "registered-tags";

    /** The options of release 0.1.0 that are strings. */
    private static final Set<String> RELEASED_STRINGS =
            Set.of("console", "email_from", "http_proxy", "keyboard", "language", "mac_prefix");

    /** The options of release 0.1.0 that are objects now. */
    private static final Set<String> RELEASED_OBJECTS = Set.of("ha", "migration", "next-id");

    /** The UTF-8 byte order mark, read as ISO 8859-1, which maps each byte to one character. */
    private static final String BOM = "\u00ef\u00bb\u00bf";

    private static final Pattern COMMENT = Pattern.compile("(?md)^#([^\r\n]*)\r?\n?");

    private DatacenterOptions() {}

    /** Returns a modifiable map of the typed options and the digest. */
    static Map<String, Object> read(byte[] content) {
        var file = DatacenterConfig.parse(content);
        var options = new TreeMap<>(file.typedOptions());
        // Release 0.1.0 also returned invalid values. They keep the JSON type of their option.
        file.options().forEach((key, text) -> {
            if (RELEASED_STRINGS.contains(key)) {
                options.putIfAbsent(key, text);
            } else if (RELEASED_OBJECTS.contains(key)) {
                options.computeIfAbsent(key, _ -> uncheckedProperties(key, text));
            }
        });
        var description = COMMENT.matcher(new String(content, UTF_8).replaceFirst("^\uFEFF", ""))
                .results()
                .map(comment -> TextEncoding.decode(comment.group(1)) + "\n")
                .collect(Collectors.joining());
        if (!description.isEmpty()) {
            options.put(DESCRIPTION, description);
        }
        options.put("digest", Digest.of(content));
        return options;
    }

    /** Splits an invalid property string. A part without a name is dropped, except for the type of a migration. */
    private static Map<String, Object> uncheckedProperties(String key, String text) {
        var properties = new TreeMap<String, Object>();
        for (var part : text.split(",", -1)) {
            var pair = part.strip().split("=", 2);
            if (pair.length == 2) {
                boolean number = key.equals("next-id") && pair[1].matches("[0-9]{1,18}");
                properties.putIfAbsent(pair[0], number ? Long.valueOf(pair[1]) : pair[1]);
            } else if (key.equals("migration") && !pair[0].isEmpty()) {
                properties.putIfAbsent("type", pair[0]);
            }
        }
        return properties;
    }

    /** Returns the next content. As in release 0.1.0, any key can be deleted, and a key that is also set is kept. */
    static byte[] changed(byte[] content, Map<String, String> values, UpdateParameters update) throws FormatException {
        var file = DatacenterConfig.parse(content);
        var changes = new TreeMap<>(values);
        update.deleted().forEach(key -> changes.putIfAbsent(key, ""));
        var description = changes.get(DESCRIPTION);
        var removed = changes.keySet().stream()
                .filter(key -> key.equals(DESCRIPTION) || "".equals(changes.get(key)))
                .toList();
        removed.forEach(changes::remove);
        var next = file.with(changes, removed);
        if (description == null) {
            return next.bytes();
        }
        var current = read(next.bytes()).get(DESCRIPTION);
        return description.equals(current) ? next.bytes() : described(next.bytes(), description);
    }

    private static byte[] described(byte[] content, String description) {
        var text = new String(content, ISO_8859_1);
        var bom = text.startsWith(BOM) ? BOM : "";
        var newline = text.contains("\r\n") ? "\r\n" : "\n";
        var comments = description
                .lines()
                .map(line -> "#" + TextEncoding.encode(line) + newline)
                .collect(Collectors.joining());
        return (bom + comments + COMMENT.matcher(text.substring(bom.length())).replaceAll("")).getBytes(ISO_8859_1);
    }
}
