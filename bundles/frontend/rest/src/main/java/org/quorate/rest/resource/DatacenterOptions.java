package org.quorate.rest.resource;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.Digest;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.TextEncoding;
import org.quorate.pve.formats.Values;
import org.quorate.rest.edit.SchemaParameters;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.response.ApiException;

/** Converts between {@code datacenter.cfg} and the API. The option {@code description} stands for the comment lines of the file. */
final class DatacenterOptions {
    private static final String DESCRIPTION = "description";

    /** The UTF-8 byte order mark, read as ISO 8859-1, which maps each byte to one character. */
    private static final String BOM = "\u00ef\u00bb\u00bf";

    private static final Pattern COMMENT = Pattern.compile("(?md)^#([^\r\n]*)\r?\n?");

    private DatacenterOptions() {}

    /** Returns a modifiable map of the typed options and the digest. */
    static Map<String, Object> read(byte[] content) {
        var options = new TreeMap<>(DatacenterConfig.parse(content).typedOptions());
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

    /** Returns the parameters of a request as they are stored, or throws {@link ApiException}. */
    static Map<String, String> validated(Map<String, String> given) {
        var lines = new TreeMap<>(given);
        var description = lines.remove(DESCRIPTION);
        var values = new TreeMap<>(SchemaParameters.validated(DatacenterConfig.SCHEMA, lines));
        if (description != null) {
            values.put(DESCRIPTION, description);
        }
        values.computeIfPresent("registered-tags", (_, tags) -> String.join(";", Values.list(tags)));
        return values;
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
        if (changes.containsKey("next-id") && next.lowerGuestId() >= next.upperGuestId()) {
            throw ApiException.invalid("next-id", "lower must be less than upper, which is " + next.upperGuestId());
        }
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
