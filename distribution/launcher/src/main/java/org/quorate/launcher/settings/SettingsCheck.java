package org.quorate.launcher.settings;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.input.Excerpt;
import org.quorate.launcher.settings.SettingsDocument.Member;

/** Checks the text of a settings file. Whatever would make the Configurator drop settings is an error. */
public final class SettingsCheck {
    private static final String DIRECTIVE = ":configurator:";
    private static final String FORMAT = DIRECTIVE + "resource-version";
    private static final Pattern SECRET = Pattern.compile("(?i).*(password|passphrase|secret|token).*");

    /** Keys that Declarative Services and Config Admin define for all PIDs. */
    private static final Pattern GENERIC = Pattern.compile(".*\\.(target|cardinality\\.minimum)|service\\.ranking");

    /**
     * The outcome of a check.
     *
     * @param json the settings as a complete Configurator document; not usable if there are errors
     */
    public record Result(String json, List<SettingsProblem> problems) {}

    private final SettingsCatalog catalog;
    private final List<SettingsProblem> problems = new ArrayList<>();

    private SettingsCheck(SettingsCatalog catalog) {
        this.catalog = catalog;
    }

    /** Returns all problems in the order of their lines; after a syntax error, only that. */
    public static Result of(String text, SettingsCatalog catalog) {
        var check = new SettingsCheck(catalog);
        // The Configurator ignores a document that lacks a name and a version.
        var document = Json.createObjectBuilder()
                .add(FORMAT, 1)
                .add(DIRECTIVE + "symbolic-name", "node")
                .add(DIRECTIVE + "version", "1.0.0");
        check.lastOfEach("", SettingsDocument.parse(text, check.problems::add))
                .forEach(member -> check.topLevel(member, document));
        check.problems.sort(Comparator.comparingLong(SettingsProblem::line));
        return new Result(document.build().toString(), List.copyOf(check.problems));
    }

    private Collection<Member> lastOfEach(String prefix, List<Member> members) {
        var last = new LinkedHashMap<String, Member>();
        for (var member : members) {
            var earlier = last.put(member.name(), member);
            if (earlier != null) {
                problems.add(SettingsProblem.warning(
                        earlier.line(),
                        prefix + name(earlier) + " is ignored, because it is repeated in line " + member.line(),
                        "merge the two entries"));
            }
        }
        return last.values();
    }

    private void topLevel(Member member, JsonObjectBuilder document) {
        if (member.name().equals(FORMAT) && !KeyType.text(member.value()).equals("1")) {
            error(member, FORMAT + ": must be 1", "remove the entry");
        }
        if (List.of(FORMAT, DIRECTIVE + "symbolic-name", DIRECTIVE + "version").contains(member.name())) {
            return;
        }
        var pid = member.name().split("~", 2)[0];
        boolean known = catalog.knows(pid);
        if (!known) {
            var remedy = similar(pid, catalog.describedPids())
                    .orElse("correct the PID (settings:list shows all), or install its plugin");
            problems.add(new SettingsProblem(
                    false, member.line(), name(member) + ": no installed bundle has this PID", remedy, member.name()));
        }
        if (!(member.value() instanceof JsonObject)) {
            if (known) {
                error(member, name(member) + ": must be an object", "write { \"KEY\": VALUE }");
            }
        } else if (member.name().endsWith("~")) {
            error(member, name(member) + ": the name of the factory configuration is missing", "write FACTORY~NAME");
        } else if (!pid.isEmpty() && !pid.startsWith(DIRECTIVE)) {
            document.add(member.name(), keys(member, catalog.keys(pid)));
        }
    }

    private JsonObjectBuilder keys(Member pid, Optional<Map<String, List<KeyType>>> described) {
        var result = Json.createObjectBuilder();
        var seen = new TreeMap<String, Member>(String.CASE_INSENSITIVE_ORDER);
        for (var member : lastOfEach(name(pid) + ": ", pid.members())) {
            var place = name(pid) + ": " + name(member);
            result.add(member.name(), member.value());
            if (member.name().startsWith(DIRECTIVE)) {
                directive(place, member);
                continue;
            }
            var key = member.name().split(":", 2)[0];
            var other = seen.put(key, member);
            if (other != null) {
                error(member, place + ": the key is also set in line " + other.line(), "remove one of the two entries");
            } else if (isConvertible(place, member)) {
                described.ifPresent(keys -> describedKey(place, key, member, keys));
            }
        }
        return result;
    }

    private void directive(String place, Member member) {
        var entry = member.name().substring(DIRECTIVE.length()) + "=" + KeyType.text(member.value());
        if (!entry.matches("ranking=-?[0-9]{1,9}|policy=(default|force)")) {
            error(
                    member,
                    place + ": must be a ranking with a whole number, or a policy of default or force",
                    "correct or remove the entry");
        }
    }

    /** Checks the value against the type in its key. */
    private boolean isConvertible(String place, Member member) {
        var parts = member.name().split(":", 2);
        var type = parts.length == 1 ? Optional.<KeyType>empty() : KeyType.ofSuffix(parts[1].strip());
        if (parts[0].isBlank()) {
            error(member, place + ": the key is empty", "name the key, or remove the entry");
        } else if (member.value().equals(JsonValue.NULL)) {
            error(member, place + ": found null", "give a value, or remove the entry to use the default");
        } else if (parts.length == 2 && type.isEmpty()) {
            error(
                    member,
                    place + ": unknown type after the colon",
                    "remove it, or use a type such as Integer, Long, Boolean or String[]");
        } else if (type.isPresent() && !type.get().accepts(member.value())) {
            error(member, mismatch(place, member, type.get()), "correct the value");
        } else {
            return true;
        }
        return false;
    }

    private void describedKey(String place, String key, Member member, Map<String, List<KeyType>> keys) {
        var types = keys.get(key);
        if (types == null) {
            if (!GENERIC.matcher(key).matches()) {
                var remedy = similar(key, keys.keySet()).orElse("use one of " + String.join(", ", keys.keySet()));
                problems.add(
                        SettingsProblem.warning(member.line(), place + ": unknown key, so it has no effect", remedy));
            }
            return;
        }
        boolean asText = member.name().endsWith(":String");
        var value = asText ? Json.createValue(KeyType.text(member.value())) : member.value();
        var matching = types.stream().filter(type -> type.accepts(value)).toList();
        if (matching.isEmpty()) {
            error(member, mismatch(place, member, types.getLast()), "correct the value");
        } else if (matching.stream().noneMatch(type -> type.allows(value))) {
            // Only a warning, because release 0.1.0 started with such values.
            problems.add(SettingsProblem.warning(
                    member.line(), mismatch(place, member, matching.getLast()), "correct the value"));
        }
    }

    private static String mismatch(String place, Member member, KeyType type) {
        boolean secret = type.element().equals("Password")
                || SECRET.matcher(member.name()).matches();
        return place + ": "
                + (secret ? "" : "found " + Excerpt.of(member.value().toString(), 60) + ", ") + "must be "
                + type.expected();
    }

    /** Suggests a name that differs only in case and punctuation. */
    private static Optional<String> similar(String name, Collection<String> names) {
        return names.stream()
                .filter(other -> letters(other).equals(letters(name)))
                .findFirst()
                .map(other -> "write " + other);
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    private static String name(Member member) {
        return Excerpt.of(member.name(), 100);
    }

    private void error(Member member, String text, String remedy) {
        problems.add(SettingsProblem.error(member.line(), text, remedy));
    }
}
