package org.quorate.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.clusterfs.tree.Entry;

/**
 * The first entry of a backup.
 *
 * @param created in ISO 8601
 * @param notes what the backup lacks, for the operator who restores it
 * @param files by their paths below the home directory
 */
record Manifest(String created, String host, List<String> notes, SortedMap<String, Content> files) {
    static final String NAME = "manifest.json";
    private static final int FORMAT = 1;

    /** Identifies the content of a file. */
    record Content(long bytes, String sha256) {
        static Content of(Path file) throws IOException {
            var digest = Entry.sha256();
            try (var in = new DigestInputStream(Files.newInputStream(file), digest)) {
                long bytes = in.transferTo(OutputStream.nullOutputStream());
                return new Content(bytes, HexFormat.of().formatHex(digest.digest()));
            }
        }
    }

    byte[] toJson() {
        var bytes = new ByteArrayOutputStream();
        try (var json = JsonProvider.provider()
                .createGeneratorFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
                .createGenerator(bytes, UTF_8)) {
            json.writeStartObject()
                    .write("format", FORMAT)
                    .write("created", created)
                    .write("host", host);
            json.writeStartArray("notes");
            notes.forEach(json::write);
            json.writeEnd().writeStartObject("files");
            files.forEach((path, content) -> json.writeStartObject(path)
                    .write("bytes", content.bytes())
                    .write("sha256", content.sha256())
                    .writeEnd());
            json.writeEnd().writeEnd();
        }
        return bytes.toByteArray();
    }

    static Manifest parse(byte[] bytes) throws BadArchiveException {
        try (var reader = JsonProvider.provider().createReader(new StringReader(new String(bytes, UTF_8)))) {
            var json = reader.readObject();
            if (json.getInt("format") != FORMAT) {
                throw new BadArchiveException("has format " + json.get("format") + ", and this version reads format "
                        + FORMAT + "; restore it with the version of Quorate that wrote it");
            }
            return of(json);
        } catch (
                RuntimeException
                        e) { // JSON-P reports a missing member, a wrong type and deep nesting with general exceptions
            throw BadArchiveException.damaged(
                    NAME + " is invalid" + (e instanceof JsonException ? ": " + e.getMessage() : ""));
        }
    }

    private static Manifest of(JsonObject json) {
        var files = new TreeMap<String, Content>();
        json.getJsonObject("files").forEach((path, value) -> {
            var file = value.asJsonObject();
            files.put(path, new Content(file.getJsonNumber("bytes").longValueExact(), file.getString("sha256")));
        });
        return new Manifest(
                json.getString("created"),
                json.getString("host"),
                json.getJsonArray("notes").getValuesAs(JsonString::getString),
                files);
    }
}
