package org.quorate.group.guard;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.quorate.containment.PluginOrigin;
import org.quorate.group.GroupListener;
import org.quorate.group.ProcessGroup;
import org.quorate.group.ProcessGroups;

/** Tracks the groups that this process is in, and the bundles of their listeners. Thread safe. */
public final class OpenGroups<G extends ProcessGroup> {
    private record Entry<G>(G group, PluginOrigin owner, Object token) {}

    private final Map<String, Entry<G>> groups = new HashMap<>();

    /** Creates an empty registry. */
    public OpenGroups() {}

    /**
     * Creates and registers a group.
     *
     * @param create receives the task that unregisters the group, which may run more than once
     * @throws IllegalArgumentException as {@link ProcessGroups#join}
     */
    public synchronized G add(String name, GroupListener listener, Function<Runnable, G> create) {
        int bytes = name.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > ProcessGroups.MAX_NAME_BYTES) {
            throw new IllegalArgumentException("a group name must have 1 to " + ProcessGroups.MAX_NAME_BYTES
                    + " bytes; found " + bytes + ": " + name);
        }
        if (groups.containsKey(name)) {
            throw new IllegalArgumentException("group " + name.strip() + ": this process is already a member");
        }
        var owner = PluginOrigin.of(listener);
        var token = new Object();
        var group = create.apply(() -> remove(name, token));
        groups.put(name, new Entry<>(group, owner, token));
        return group;
    }

    private synchronized void remove(String name, Object token) {
        groups.computeIfPresent(name, (_, entry) -> entry.token.equals(token) ? null : entry);
    }

    /** Returns the open groups. */
    public synchronized List<G> all() {
        return groups.values().stream().map(Entry::group).toList();
    }

    /** Closes the groups whose listeners belong to a bundle that has stopped. */
    public void release(String symbolicName, String version) {
        ownedBy(symbolicName, version).forEach(ProcessGroup::close);
    }

    private synchronized List<G> ownedBy(String symbolicName, String version) {
        return groups.values().stream()
                .filter(entry -> entry.owner.name().equals(symbolicName)
                        && entry.owner.version().equals(version))
                .map(Entry::group)
                .toList();
    }
}
