package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.RequestedState;
import org.quorate.pve.formats.Section;

/** Interprets {@code ha/resources.cfg}. Keys that HA does not define are options for the runtime of the resource type. */
public final class ResourcesFile {
    /** The path in the cluster file system. */
    public static final String PATH = "ha/resources.cfg";

    private static final String STATE = "state";
    private static final String MAX_RESTART = "max_restart";
    private static final String MAX_RELOCATE = "max_relocate";
    private static final List<String> REMARKS = List.of("comment", "group");
    private static final int MAX_COUNT = 10;

    private ResourcesFile() {}

    /**
     * Returns the services by id.
     *
     * @throws HaConfigException listing every error
     */
    public static SortedMap<String, ResourceConfig> parse(String text) throws HaConfigException {
        var resources = new TreeMap<String, ResourceConfig>();
        var problems = new ArrayList<String>();
        for (var section : HaSections.parse(PATH, text)) {
            try {
                resources.put(section.id(), resource(section));
            } catch (HaConfigException e) {
                problems.add(HaSections.describe(section, e));
            }
        }
        if (!problems.isEmpty()) {
            throw new HaConfigException(String.join("; ", problems));
        }
        return Collections.unmodifiableSortedMap(resources);
    }

    /** Returns the keys and values of each service as they are written; empty if the file has a syntax error. */
    public static SortedMap<String, SortedMap<String, String>> written(String text) {
        var written = new TreeMap<String, SortedMap<String, String>>();
        try {
            HaSections.parse(PATH, text)
                    .forEach(section -> written.put(section.id(), new TreeMap<>(section.properties())));
        } catch (HaConfigException e) {
            return new TreeMap<>(); // the HA status reports the error
        }
        return written;
    }

    /** Returns the section of each service by id, for the line numbers. */
    public static Map<String, Section> sections(String text) throws HaConfigException {
        var sections = new TreeMap<String, Section>();
        HaSections.parse(PATH, text).forEach(section -> sections.put(section.id(), section));
        return sections;
    }

    private static ResourceConfig resource(Section section) throws HaConfigException {
        var options = new LinkedHashMap<>(section.properties());
        REMARKS.forEach(options::remove);
        return new ResourceConfig(
                section.type(),
                section.name(),
                state(options.remove(STATE)),
                count(options, MAX_RESTART),
                count(options, MAX_RELOCATE),
                isSet(options.remove("failback")),
                options);
    }

    /** {@code enabled} is the older word for {@code started}. */
    private static RequestedState state(@Nullable String word) throws HaConfigException {
        return switch (word) {
            case null -> RequestedState.STARTED;
            case "enabled" -> RequestedState.STARTED;
            case "started", "stopped", "disabled", "ignored" -> RequestedState.valueOf(word.toUpperCase(Locale.ROOT));
            default ->
                throw new HaConfigException(
                        STATE, "state '" + word + "' must be 'started', 'stopped', 'disabled' or 'ignored'");
        };
    }

    private static boolean isSet(@Nullable String word) throws HaConfigException {
        return switch (word) {
            case null -> true;
            case "", "1" -> true;
            case "0" -> false;
            default -> throw new HaConfigException("failback", "failback '" + word + "' must be 0 or 1");
        };
    }

    private static int count(Map<String, String> options, String key) throws HaConfigException {
        var text = options.remove(key);
        if (text == null) {
            return 1;
        }
        if (!text.matches("[0-9]{1,2}") || Integer.parseInt(text) > MAX_COUNT) {
            throw new HaConfigException(key, key + " '" + text + "' must be 0 to " + MAX_COUNT);
        }
        return Integer.parseInt(text);
    }
}
