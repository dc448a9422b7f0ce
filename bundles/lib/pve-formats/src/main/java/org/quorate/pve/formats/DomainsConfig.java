package org.quorate.pve.formats;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.access.Realm;
import org.quorate.spi.files.FileProblem;

/** The authentication realms of {@code domains.cfg}. */
public final class DomainsConfig {
    private static final Set<String> DIRECTORY_TYPES = Set.of("ldap", "ad");
    private static final Set<String> TLS_KEYS = Set.of("mode", "secure");

    /** Keys whose value may be the word {@code ldaps} without being a request for TLS. */
    private static final Set<String> FREE_TEXT_KEYS = Set.of("comment", "server1", "server2", "domain", "password");

    private static final Pattern TLS_MODE = Pattern.compile("(?i)ldaps|(ldap\\+)?starttls");
    private static final Pattern ABOUT_TLS = Pattern.compile("(?i)^\\W*(mode|secure)|\\b(ldaps|starttls)\\b");
    private static final Pattern TLS_OFF = Pattern.compile("mode\\s+ldap|secure\\s+0");

    private final SortedMap<String, Realm> realms = new TreeMap<>();
    private final Map<String, FormatProblem> downgrades = new HashMap<>();
    private final SectionFile file;
    private final Lines lines;
    private final List<FormatProblem> problems;

    private DomainsConfig(byte[] content) {
        file = SectionFile.parse(Realm.FILE, SectionSyntax.REALMS, content);
        problems = file.problems();
        realms.put("pam", new Realm("pam", "pam", Map.of()));
        realms.put("pve", new Realm("pve", "pve", Map.of()));
        file.sections().forEach(section -> realms.put(section.name(), realm(section)));
        lines = new Lines(content);
        findDowngrades();
    }

    /** Parses the file. Pass an empty array if it does not exist. */
    public static DomainsConfig parse(byte[] content) {
        return new DomainsConfig(content);
    }

    /** Returns the keys of a built-in realm type; empty for any other type. */
    public static Optional<KeySchema> keys(String type) {
        return Optional.ofNullable(DomainsSchema.TYPES.get(type));
    }

    /** Returns the realms by name, including the built-in {@code pam} and {@code pve}. A true {@code secure} has the value 1. */
    public SortedMap<String, Realm> realms() {
        return Collections.unmodifiableSortedMap(realms);
    }

    /** Returns the invalid lines, in order. */
    public List<FormatProblem> problems() {
        return problems;
    }

    /**
     * Returns all that is invalid or has no effect, ordered by line.
     *
     * @param pluginTypes the realm types that plugins provide, which may have any keys
     */
    public List<FileProblem> check(Collection<String> pluginTypes) {
        return Stream.of(
                        downgrades.values().stream().map(FormatProblem::asError),
                        IneffectiveFactors.find(file, lines, realms).stream(),
                        DomainsSchema.check(file, pluginTypes).stream())
                .flatMap(found -> found)
                .sorted(Comparator.comparingInt(FileProblem::line))
                .toList();
    }

    /**
     * Returns the line that appears to enable TLS for a directory realm but has no effect. The caller must not send passwords to such a
     * realm, because the connection would be unencrypted.
     */
    public Optional<FormatProblem> tlsDowngrade(String realm) {
        return Optional.ofNullable(downgrades.get(realm));
    }

    private static Realm realm(Section section) {
        var properties = new HashMap<>(section.properties());
        if (section.isSet("secure")) {
            properties.put("secure", "1");
        }
        return new Realm(section.type(), section.name(), properties);
    }

    private boolean isUnencrypted(String name) {
        var realm = realms.get(name);
        return realm != null
                && DIRECTORY_TYPES.contains(realm.type())
                && realm.value("mode")
                        .map("ldap"::equals)
                        .orElseGet(() -> !realm.value("secure").equals(Optional.of("1")));
    }

    private void findDowngrades() {
        var ignoredLines = new HashSet<Integer>();
        problems.forEach(problem -> ignoredLines.add(problem.line()));
        var headers = new TreeMap<Integer, Section>();
        for (var section : file.definitions()) {
            if (TLS_KEYS.contains(section.type())) { // an unindented "mode: ldaps" parses as a header
                ignoredLines.add(section.line());
                ignoredLines.addAll(section.keyLines().values());
            } else {
                headers.put(section.line(), section);
                ignoredLines.remove(section.line());
                section.properties().forEach((key, value) -> {
                    if (isIneffective(section, key, value)) {
                        downgrade(section, section.lineOf(key));
                    }
                });
            }
        }
        ignoredLines.stream().sorted().forEach(line -> {
            var owner = headers.floorEntry(line);
            var text = lines.get(line - 1).strip();
            if (owner != null
                    && ABOUT_TLS.matcher(text).find()
                    && !TLS_OFF.matcher(text).matches()) {
                downgrade(owner.getValue(), line);
            }
        });
    }

    /** Detects a misspelled key, an invalid value, and a request for TLS in a definition that a later one replaces. */
    private static boolean isIneffective(Section section, String key, String value) {
        return switch (key) {
            case "mode" -> !value.equals("ldap");
            case "secure" ->
                !section.properties().containsKey("mode") && Values.bool(value).orElse(true);
            default -> !FREE_TEXT_KEYS.contains(key) && TLS_MODE.matcher(value).matches();
        };
    }

    private void downgrade(Section section, int line) {
        if (isUnencrypted(section.name())) {
            var message = "this TLS setting has no effect, so realm " + section.name()
                    + " would send passwords unencrypted; put one indented 'mode ldaps' directly below the realm's"
                    + " header, or remove the line";
            downgrades.putIfAbsent(section.name(), new FormatProblem(Realm.FILE, line, message));
        }
    }
}
