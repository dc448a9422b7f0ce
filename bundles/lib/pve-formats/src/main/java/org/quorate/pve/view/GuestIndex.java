package org.quorate.pve.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.pve.formats.GuestType;

/** The configuration files of all guests at one moment, so a guest that is moving is on exactly one node. Lists are ordered by ID. Immutable. */
public final class GuestIndex {
    static final GuestIndex EMPTY = new GuestIndex(new TreeMap<>(), new ConcurrentHashMap<>());

    private final NavigableMap<GuestPath, GuestEntry> entries;
    private final Lazy<List<GuestEntry>> all = new Lazy<>(this::collectGuests);
    private final Lazy<Map<String, List<GuestEntry>>> byNode = new Lazy<>(this::groupByNode);
    private final Map<GuestType, Map<String, String>> locations;

    private GuestIndex(NavigableMap<GuestPath, GuestEntry> entries, Map<GuestType, Map<String, String>> locations) {
        this.entries = entries;
        this.locations = locations;
    }

    static boolean isGuestFile(String path) {
        return GuestPath.of(path).isPresent();
    }

    /** Returns the index after changes of guests' files. Copies references, and parses nothing. */
    GuestIndex with(List<DirectoryIndex.Change> changes) {
        var next = new TreeMap<>(entries);
        for (var change : changes) {
            next.compute(
                    GuestPath.of(change.path()).orElseThrow(),
                    (path, previous) -> change.file()
                            .map(file -> new GuestEntry(path, file, previous))
                            .orElse(null));
        }
        boolean samePaths = next.size() == entries.size()
                && changes.stream().allMatch(change -> change.file().isPresent());
        return new GuestIndex(next, samePaths ? locations : new ConcurrentHashMap<>());
    }

    /** Returns every file that looks like a guest's, including stray copies and the containers of OpenVZ. */
    public Collection<GuestEntry> files() {
        return Collections.unmodifiableCollection(entries.values());
    }

    /** Returns those of the {@link #files} that have an ID. */
    public Collection<GuestEntry> files(long id) {
        return id == Long.MAX_VALUE
                ? List.of()
                : Collections.unmodifiableCollection(entries.subMap(GuestPath.before(id), GuestPath.before(id + 1))
                        .values());
    }

    /** Returns the guest with an ID. A stray copy counts only if no listed file has the ID. */
    public Optional<GuestEntry> find(long id) {
        return first(id, _ -> true);
    }

    /** Returns a guest's file in the directory of a node. */
    public Optional<GuestEntry> find(GuestType type, String node, long id) {
        return first(id, entry -> entry.type() == type && entry.node().equals(node));
    }

    /** Uses no stream, which would first count the range. */
    private Optional<GuestEntry> first(long id, Predicate<GuestEntry> test) {
        for (var entry : files(id)) {
            if (entry.isUsable() && test.test(entry)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Returns the guest that {@link #find(long)} has for each ID. */
    public List<GuestEntry> all() {
        return all.get();
    }

    private List<GuestEntry> collectGuests() {
        var guests = new ArrayList<GuestEntry>();
        for (var entry : entries.values()) {
            if (entry.isUsable() && (guests.isEmpty() || guests.getLast().id() != entry.id())) {
                guests.add(entry);
            }
        }
        return Collections.unmodifiableList(guests);
    }

    /** Returns the guests in the directory of a node. */
    public List<GuestEntry> on(String node) {
        return byNode.get().getOrDefault(node, List.of());
    }

    private Map<String, List<GuestEntry>> groupByNode() {
        return entries.values().stream()
                .filter(GuestEntry::isUsable)
                .collect(Collectors.groupingBy(GuestEntry::node, Collectors.toUnmodifiableList()));
    }

    /** Returns the node of each guest of a type, by its VMID as text. */
    public Map<String, String> locations(GuestType type) {
        return locations.computeIfAbsent(
                type,
                _ -> all().stream()
                        .filter(guest -> guest.type() == type)
                        .collect(Collectors.toUnmodifiableMap(guest -> Long.toString(guest.id()), GuestEntry::node)));
    }
}
