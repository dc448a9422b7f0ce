package org.quorate.timeseries.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.SchemaParameters;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.Digest;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.KeySchema;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSchema;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.ValueType;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.Reply;

/** The sections of {@code status.cfg} as the API reads and changes them. Invalid requests cause an {@link OperationException}. */
public final class MetricServers {
    static final String FILE = "status.cfg";

    private static final String KIND = "metric server";
    private static final String GRAPHITE = "graphite";
    private static final String INFLUXDB = "influxdb";

    private static final KeySchema COMMON = KeySchema.EMPTY
            .required(ValueType.matching("[A-Za-z0-9_.:-]{1,253}", "a host name or an IP address"), "server")
            .optional(ValueType.integer(1, 65_535), "port")
            .optional(ValueType.integer(512, 65_536), "mtu")
            .optional(ValueType.integer(0, 3600), "timeout")
            .optional(ValueType.BOOLEAN, "disable");

    private static final SectionSchema SCHEMA = new SectionSchema(Map.of(
            GRAPHITE,
            COMMON.optional(ValueType.oneOf("udp", "tcp"), "proto")
                    .optional(ValueType.matching("[A-Za-z0-9_.-]+", "names separated by dots"), "path"),
            INFLUXDB,
            COMMON.optional(ValueType.oneOf("udp", "http", "https"), "influxdbproto")
                    .optional(ValueType.STRING, "organization", "bucket")
                    .optional(ValueType.matching("[A-Za-z0-9_./~-]*", "a URL path"), "api-path-prefix")
                    .optional(ValueType.integer(1, Integer.MAX_VALUE), "max-body-size")
                    .optional(ValueType.BOOLEAN, "verify-certificate")));

    private static final Map<String, Long> DEFAULT_PORTS = Map.of(GRAPHITE, 2003L, INFLUXDB, 8089L);

    /** A header of an old file, which has no id. The type serves as the id. The pattern applies to bytes, and allows a byte order mark. */
    private static final Pattern WITHOUT_ID =
            Pattern.compile("(?md)^((?:\u00ef\u00bb\u00bf)?)(graphite|influxdb):[ \t]*(?=\r?$)");

    private final String text;
    private final String digest;
    private final SectionFile file;

    /** A metric server, with the digest of the whole file. */
    public record Server(
            String id,
            String type,
            String digest,
            @Inline({"server", "port", "disable"}) Map<String, Object> keys) implements Reply {}

    MetricServers(byte[] content) {
        text = new String(content, ISO_8859_1);
        digest = Digest.of(content);
        file = SectionFile.parse(
                FILE,
                SectionSyntax.STANDARD,
                WITHOUT_ID.matcher(text).replaceAll("$1$2: $2").getBytes(ISO_8859_1));
    }

    List<Server> list() {
        return file.sections().stream().map(this::server).toList();
    }

    Server get(String id) {
        return server(ConfigFiles.require(file, KIND, id));
    }

    private Server server(Section section) {
        var keys = new TreeMap<>(SCHEMA.typed(section));
        keys.remove("token"); // a secret in the wrong file
        keys.putIfAbsent("disable", 0L);
        Optional.ofNullable(DEFAULT_PORTS.get(section.type())).ifPresent(port -> keys.putIfAbsent("port", port));
        return new Server(section.name(), section.type(), digest, keys);
    }

    byte[] created(String id, String type, Map<String, String> given) throws FormatException {
        if (file.sections().stream().anyMatch(section -> section.name().equals(id))) {
            // Clients of Proxmox VE match the words in parentheses.
            throw OperationException.invalid("id", KIND + " '" + id + "' already exists (ID already defined)");
        }
        var values = SchemaParameters.forCreate(keys(type), given);
        return bytes(file.with(type + ":" + id, values));
    }

    byte[] updated(String id, Map<String, String> given, UpdateParameters update) throws FormatException {
        var section = ConfigFiles.require(file, KIND, id);
        var keys = keys(section.type());
        var values = new TreeMap<>(given);
        var type = values.remove("type");
        if (type != null && !type.equals(section.type())) {
            throw OperationException.invalid("type", "cannot be changed; delete the server and create it again");
        }
        var changes = update.changes(
                SchemaParameters.validated(keys, values),
                key -> !keys.requiredKeys().contains(key)
                        && (key.equals("token")
                                || keys.type(key).isPresent()
                                || section.properties().containsKey(key)));
        return bytes(file.with(section.id(), changes));
    }

    byte[] without(String id) {
        return bytes(file.without(ConfigFiles.require(file, KIND, id).id()));
    }

    /** Refuses a token for a type that does not use one. */
    static void checkToken(String type, @Nullable String token) {
        if (token != null && !type.equals(INFLUXDB)) {
            throw OperationException.invalid("token", "applies only to the type influxdb");
        }
    }

    private static KeySchema keys(String type) {
        return SCHEMA.keys(type)
                .orElseThrow(
                        () -> OperationException.invalid("type", type + " is not supported; use graphite or influxdb"));
    }

    /** Restores the headers that had no id. */
    private byte[] bytes(SectionFile edited) {
        var next = new String(edited.bytes(), ISO_8859_1);
        for (var header : WITHOUT_ID.matcher(text).results().toList()) {
            var named = header.group(1) + header.group(2) + ": " + header.group(2);
            next = next.replaceFirst("(?md)^" + named + "(?=\r?$)", header.group());
        }
        return next.getBytes(ISO_8859_1);
    }
}
