package org.quorate.plugins.local.jar;

import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParsingException;
import java.io.IOException;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.felix.cm.json.io.Configurations;
import org.osgi.framework.Version;
import org.quorate.input.Excerpt;
import org.quorate.input.JsonLimits;
import org.quorate.input.LimitedInput;
import org.quorate.plugin.PluginException;

/**
 * The description of a product, in the OSGi Feature format.
 *
 * @param bundles the features that each bundle needs, by its path in the archive and in start order
 * @param configurations the default settings, with the variables replaced
 */
record FeatureDescriptor(
        String name,
        Version version,
        String description,
        Map<String, List<String>> bundles,
        JsonObject configurations) {
    static final String FILE = "feature.json";

    private static final int MAX_BUNDLES = 200;
    private static final int MAX_QUOTE_CHARS = 200;
    private static final String FEATURES = "org.quorate.features";
    private static final List<String> KEYS = List.of(
            "feature-resource-version",
            "id",
            "name",
            "description",
            "vendor",
            "license",
            "categories",
            "complete",
            "docURL",
            "scm",
            "SCM",
            "variables",
            "bundles",
            "configurations",
            "extensions");
    private static final Pattern ID = Pattern.compile(
            "[\\w.-]+:(?<artifact>[\\w.-]+)(:[\\w.-]+(:(?<classifier>[\\w.-]+))?)?:(?<version>[\\w.+-]+)");
    private static final Pattern VERSION = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9}){0,2})(?:[-.+](.{1,100}))?");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^${}]+)}");
    private static final JsonProvider JSON = JsonProvider.provider();

    static FeatureDescriptor read(JarFile archive) throws PluginException {
        try (var in = archive.getInputStream(archive.getEntry(FILE))) {
            var text = LimitedInput.text(in);
            JsonLimits.violation(text).ifPresent(violation -> {
                throw new IllegalArgumentException(violation);
            });
            var parsers = JSON.createParserFactory(Map.of("org.eclipse.parsson.rejectDuplicateKeys", true));
            try (var parser = parsers.createParser(Configurations.jsonCommentAwareReader(new StringReader(text)))) {
                parser.next();
                var json = as(JsonObject.class, parser.getValue(), "the content");
                require(!parser.hasNext(), "text follows the closing brace");
                return of(json);
            }
        } catch (IOException
                | JsonException
                | IllegalArgumentException
                | IllegalStateException
                | NoSuchElementException e) {
            var problem = e instanceof JsonParsingException syntax
                            && String.valueOf(e.getMessage()).startsWith("Invalid token")
                    ? "line " + syntax.getLocation().getLineNumber()
                            + ": a comma, bracket or value is missing or misplaced"
                    : String.valueOf(e.getMessage());
            throw new PluginException(
                    FILE + ": " + Excerpt.of(problem, 2 * MAX_QUOTE_CHARS) + "; correct it and rebuild the archive");
        }
    }

    private static FeatureDescriptor of(JsonObject json) throws IOException {
        json.keySet()
                .forEach(key ->
                        require(KEYS.contains(key), "the key " + key + " is not one of " + String.join(", ", KEYS)));
        require(text(json, "feature-resource-version").matches("(1\\.0)?"), "feature-resource-version must be \"1.0\"");
        object(json, "extensions")
                .forEach((name, extension) -> require(
                        !text(as(JsonObject.class, extension, "the extension " + name), "kind")
                                .equalsIgnoreCase("mandatory"),
                        "the mandatory extension " + name + " is not supported"));
        var id = id(text(json, "id"));
        require(JarChecks.isName(id.group("artifact")), "the artifact id is not valid as a symbolic name");
        var version = VERSION.matcher(id.group("version"));
        require(
                version.matches(),
                "the version " + id.group("version") + " must have the form 1.2.3 or 1.2.3-qualifier");
        var numbers = Version.parseVersion(version.group(1));
        var qualifier = Objects.requireNonNullElse(version.group(2), "").replaceAll("[.+]", "_");
        var description = text(json, json.containsKey("description") ? "description" : "name");
        return new FeatureDescriptor(
                id.group("artifact"),
                new Version(numbers.getMajor(), numbers.getMinor(), numbers.getMicro(), qualifier),
                Excerpt.of(description.replaceAll("[\\s\\p{Cc}]+", " ").strip(), MAX_QUOTE_CHARS),
                bundles(as(JsonArray.class, json.getOrDefault("bundles", JsonValue.EMPTY_JSON_ARRAY), "bundles")),
                configurations(json));
    }

    private static Map<String, List<String>> bundles(JsonArray list) {
        require(
                !list.isEmpty() && list.size() <= MAX_BUNDLES,
                "bundles has " + list.size() + " entries, must have 1 to " + MAX_BUNDLES);
        var bundles = new LinkedHashMap<String, List<String>>();
        for (var value : list) {
            var bundle = value instanceof JsonString
                    ? JSON.createObjectBuilder().add("id", value).build()
                    : as(JsonObject.class, value, "an entry of bundles");
            var id = id(text(bundle, "id"));
            bundle.keySet()
                    .forEach(key -> require(
                            key.equals(FEATURES) || !key.matches("(?i).*quorate.*|features?"),
                            id.group() + " has the unknown key " + key + "; use " + FEATURES));
            var classifier = id.group("classifier") == null ? "" : "-" + id.group("classifier");
            var path = "bundles/" + id.group("artifact") + "-" + id.group("version") + classifier + ".jar";
            var features = Stream.of(text(bundle, FEATURES).split("[,\\s]+"))
                    .filter(name -> !name.isEmpty())
                    .toList();
            require(bundles.put(path, features) == null, "two entries of bundles refer to " + path);
        }
        return bundles;
    }

    private static JsonObject configurations(JsonObject json) throws IOException {
        var configurations = substitute(object(json, "configurations"), object(json, "variables"), new AtomicLong())
                .asJsonObject();
        var reader = Configurations.buildReader()
                .verifyAsBundleResource(true)
                .withIdentifier("configurations")
                .build(configurations);
        reader.readConfigurationResource();
        require(reader.getIgnoredErrors().isEmpty(), String.join(", ", reader.getIgnoredErrors()));
        return configurations;
    }

    /** Replaces the declared variables in all strings. As the format specifies, other placeholders stay as they are. */
    private static JsonValue substitute(JsonValue value, JsonObject variables, AtomicLong inserted) {
        return switch (value) {
            case JsonObject object -> {
                var copy = JSON.createObjectBuilder();
                object.forEach((key, member) -> copy.add(key, substitute(member, variables, inserted)));
                yield copy.build();
            }
            case JsonArray array ->
                JSON.createArrayBuilder(array.stream()
                                .map(member -> substitute(member, variables, inserted))
                                .toList())
                        .build();
            case JsonString string ->
                JSON.createValue(VARIABLE.matcher(string.getString()).replaceAll(match -> {
                    var variable = variables.getOrDefault(match.group(1), JSON.createValue(match.group()));
                    require(!variable.equals(JsonValue.NULL), "the variable " + match.group(1) + " has no value");
                    var text = variable instanceof JsonString quoted ? quoted.getString() : variable.toString();
                    require(
                            inserted.addAndGet(text.length()) <= LimitedInput.MAX_BYTES,
                            "the variables expand to more than 1 MiB");
                    return Matcher.quoteReplacement(text);
                }));
            default -> value;
        };
    }

    private static Matcher id(String text) {
        var id = ID.matcher(text);
        require(
                id.matches(),
                "the id '" + Excerpt.of(text, MAX_QUOTE_CHARS)
                        + "' must have the form GROUP:ARTIFACT[:TYPE[:CLASSIFIER]]:VERSION");
        return id;
    }

    private static String text(JsonObject json, String key) {
        return as(JsonString.class, json.getOrDefault(key, JSON.createValue("")), key)
                .getString();
    }

    private static JsonObject object(JsonObject json, String key) {
        return as(JsonObject.class, json.getOrDefault(key, JsonValue.EMPTY_JSON_OBJECT), key);
    }

    private static <T extends JsonValue> T as(Class<T> type, JsonValue value, String place) {
        require(
                type.isInstance(value),
                place + " must be a JSON "
                        + type.getSimpleName().replace("Json", "").toLowerCase(Locale.ROOT));
        return type.cast(value);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
