package org.quorate.ha.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.ha.HaFile;
import org.quorate.ha.RequestedState;
import org.quorate.pve.formats.InvisibleCharacters;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.Spelling;
import org.quorate.pve.formats.Values;

/** Interprets {@code ha/resources.cfg}. Keys that HA does not define are options for the runtime of the resource type. */
public final class ResourcesFile {
    /** The path in the cluster file system. */
    public static final String PATH = HaFile.RESOURCES.path();

    static final String GROUP = "group";

    private static final String STATE = "state";
    private static final String FAILBACK = "failback";
    private static final String MAX_RESTART = "max_restart";
    private static final String MAX_RELOCATE = "max_relocate";
    private static final List<String> KEYS = List.of(STATE, GROUP, FAILBACK, MAX_RESTART, MAX_RELOCATE, "comment");
    private static final Set<String> NOT_STARTED = Set.of("stopped", "disabled", "ignored");
    private static final int MAX_COUNT = 10;

    /** {@code state} in any letter case, or with letters omitted, doubled or swapped. */
    private static final Pattern MISTYPED_STATE = Pattern.compile("(?i)t?s*[tae]+");

    final HaSections sections;
    private final SortedMap<String, ResourceConfig> resources = new TreeMap<>();

    ResourcesFile(String text) {
        sections =
                new HaSections(HaFile.RESOURCES, text, "HA neither starts nor stops the service until this is fixed");
        sections.all().forEach(check -> resources.put(check.section().id(), resource(check)));
    }

    /** Returns the services by id. A service whose section has an error is {@linkplain ResourceConfig#unreadable unreadable}. */
    public static SortedMap<String, ResourceConfig> parse(String text) {
        return new ResourcesFile(text).resources();
    }

    /** Returns the section of each service by id. */
    public static Map<String, Section> sections(String text) {
        var sections = new TreeMap<String, Section>();
        new ResourcesFile(text)
                .sections
                .all()
                .forEach(check -> sections.put(check.section().id(), check.section()));
        return sections;
    }

    SortedMap<String, ResourceConfig> resources() {
        return Collections.unmodifiableSortedMap(resources);
    }

    private static ResourceConfig resource(SectionCheck check) {
        var section = check.section();
        var options = new LinkedHashMap<>(section.properties());
        KEYS.forEach(options::remove);
        options.forEach((key, value) -> checkSpelling(check, key, value));
        options.forEach((key, value) -> checkCharacters(check, key, value));
        var resource = new ResourceConfig(
                section.type(),
                section.name(),
                state(check),
                count(check, MAX_RESTART),
                count(check, MAX_RELOCATE),
                failback(check),
                options);
        return check.firstError()
                .map(error -> ResourceConfig.unreadable(section.id(), options, error.place() + ": " + error.message()))
                .orElse(resource);
    }

    /** Reports an option that was probably meant as a key of HA. Names such as {@code status} are common among real options. */
    private static void checkSpelling(SectionCheck check, String key, String value) {
        var meant = Spelling.nearest(key, KEYS).orElse("");
        var message = "'" + key + "' is not a key of HA; did you mean " + meant + "?";
        var word = value.toLowerCase(Locale.ROOT);
        boolean stops = meant.equals(STATE) && NOT_STARTED.contains(word);
        // 'disabled' is also an ordinary value of an option such as 'stats' or 'slave'.
        if (stops && (!word.equals("disabled") || MISTYPED_STATE.matcher(key).matches())) {
            check.error(key, message);
        } else if (stops || key.equalsIgnoreCase(meant) || meant.startsWith("max_")) {
            check.warn(key, message, "it is passed to the service as an option");
        }
    }

    /** The value is not quoted, because it can be a secret. */
    private static void checkCharacters(SectionCheck check, String key, String value) {
        InvisibleCharacters.find(value)
                .filter(_ -> !key.equals("comment"))
                .ifPresent(name -> check.warn(
                        key,
                        key + " contains the invisible character " + name + "; remove it",
                        "it is passed to the service unchanged"));
    }

    /** Returns whether a key is a number that HA reads. */
    static boolean isNumeric(String key) {
        return Set.of(FAILBACK, MAX_RESTART, MAX_RELOCATE).contains(key);
    }

    /** {@code enabled} is the older word for {@code started}. */
    private static RequestedState state(SectionCheck check) {
        var word = check.section().properties().getOrDefault(STATE, "started");
        if (word.equals("started") || word.equals("enabled")) {
            return RequestedState.STARTED;
        }
        if (NOT_STARTED.contains(word)) {
            return RequestedState.valueOf(word.toUpperCase(Locale.ROOT));
        }
        check.error(STATE, SectionCheck.mustBe(STATE, word, "'started', 'stopped', 'disabled' or 'ignored'"));
        return RequestedState.IGNORED;
    }

    private static boolean failback(SectionCheck check) {
        var word = check.section().properties().getOrDefault(FAILBACK, "1");
        boolean failback = Values.bool(word).orElse(false);
        if (!word.matches("[01]?")) { // release 0.1.0 accepts nothing else
            check.warn(FAILBACK, SectionCheck.mustBe(FAILBACK, word, "0 or 1"), (failback ? 1 : 0) + " applies");
        }
        return failback;
    }

    private static int count(SectionCheck check, String key) {
        var text = check.section().properties().getOrDefault(key, "1");
        if (text.matches("[0-9]{1,2}") && Integer.parseInt(text) <= MAX_COUNT) {
            return Integer.parseInt(text);
        }
        check.warn(key, SectionCheck.mustBe(key, text, "0 to " + MAX_COUNT), "the default of 1 applies");
        return 1;
    }
}
