package org.quorate.pve.formats;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configuration file of a virtual machine or container.
 *
 * <pre>
 * #DESCRIPTION
 * KEY: VALUE
 *
 * [PENDING]
 * KEY: VALUE
 * delete: KEY,KEY
 *
 * [SNAPSHOT]
 * KEY: VALUE
 * </pre>
 *
 * <p>The last of repeated keys applies. An unknown key or an invalid value is reported; a virtual machine drops it, and a container keeps it as text.
 */
public final class GuestConfig {
    private final GuestType type;
    private final String digest;
    private final Map<String, GuestSettings> sections;
    private final List<FormatProblem> problems;
    private final Map<String, FormatProblem> dropped;

    private GuestConfig(GuestType type, String digest, GuestParser parser) {
        this.type = type;
        this.digest = digest;
        sections = parser.sections();
        problems = parser.problems();
        dropped = parser.dropped();
    }

    /**
     * Parses a file.
     *
     * @param file its path, for problem reports
     */
    public static GuestConfig parse(String file, GuestType type, byte[] content) {
        return new GuestConfig(type, Digest.of(content), new GuestParser(file, type, new Lines(content)));
    }

    /** Returns the kind of guest. */
    public GuestType type() {
        return type;
    }

    /** Returns the {@link Digest} of the file. */
    public String digest() {
        return digest;
    }

    /** Returns the invalid lines, in order. */
    public List<FormatProblem> problems() {
        return problems;
    }

    /** Returns the current and pending lines that have no effect because they are invalid, by key, or by {@code line N} without one. */
    public Map<String, FormatProblem> dropped() {
        return dropped;
    }

    /** Returns the name of a virtual machine or the host name of a container, if it is set. */
    public Optional<String> name() {
        return current().text("hostname").or(() -> current().text("name"));
    }

    /** Returns the settings before the first bracket. */
    public GuestSettings current() {
        return section(GuestParser.CURRENT);
    }

    /** Returns the values that the next start applies. */
    public Map<String, Object> pending() {
        var values = new TreeMap<>(section(GuestParser.PENDING).values());
        values.remove(GuestParser.DELETE);
        return Collections.unmodifiableMap(values);
    }

    /** Returns the keys that the next start removes. The value is true if the removal is forced, which also destroys a disk. */
    public Map<String, Boolean> pendingDeletions() {
        var keys = new TreeMap<String, Boolean>();
        for (var key : Values.list(
                section(GuestParser.PENDING).text(GuestParser.DELETE).orElse(""))) {
            boolean forced = key.startsWith("!");
            keys.put(forced ? key.substring(1) : key, forced);
        }
        return Collections.unmodifiableMap(keys);
    }

    /** Returns the current settings with the pending changes applied. */
    public GuestSettings next() {
        var values = new TreeMap<>(current().values());
        values.putAll(pending());
        values.keySet().removeAll(pendingDeletions().keySet());
        return new GuestSettings(current().description(), values, current().lxc());
    }

    /** Returns the snapshots by name. */
    public SortedMap<String, GuestSettings> snapshots() {
        var snapshots = new TreeMap<>(sections);
        snapshots.keySet().removeIf(name -> name.equals(GuestParser.CURRENT) || name.contains(":"));
        return Collections.unmodifiableSortedMap(snapshots);
    }

    /** Returns a bookkeeping section, such as {@code cloudinit} for {@code [special:cloudinit]}. Its values are unchecked text. */
    public Optional<GuestSettings> special(String name) {
        return Optional.ofNullable(sections.get(GuestParser.SPECIAL + name));
    }

    private GuestSettings section(String name) {
        return sections.getOrDefault(name, GuestSettings.EMPTY);
    }
}
