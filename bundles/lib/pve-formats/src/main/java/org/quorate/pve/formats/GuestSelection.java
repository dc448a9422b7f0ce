package org.quorate.pve.formats;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The guests that a backup job or {@code vzdump} selects.
 *
 * @param node limits the selection to the guests of this node
 * @param pool selects the members of this pool, and takes precedence
 * @param all whether all guests other than {@code listed} are selected
 * @param listed the value of {@code exclude} with {@code all}, and otherwise that of {@code vmid}
 */
public record GuestSelection(Optional<String> node, Optional<String> pool, boolean all, Set<Long> listed) {
    /** Copies the set. */
    public GuestSelection {
        listed = Set.copyOf(listed);
    }

    /** Reads the keys {@code node}, {@code pool}, {@code all}, {@code exclude} and {@code vmid}. {@code exclude} implies {@code all}. */
    public static GuestSelection of(Map<String, String> keys) {
        boolean all = keys.containsKey("exclude")
                || Values.bool(keys.getOrDefault("all", "0")).orElse(false);
        return new GuestSelection(
                Optional.ofNullable(keys.get("node")),
                Optional.ofNullable(keys.get("pool")),
                all,
                Values.list(keys.getOrDefault(all ? "exclude" : "vmid", "")).stream()
                        .filter(id -> id.matches("[0-9]{1,9}"))
                        .map(Long::valueOf)
                        .collect(Collectors.toSet()));
    }

    /** Returns whether a guest is selected, given its node and its pool. */
    public boolean includes(long vmid, String owner, Optional<String> guestPool) {
        return node.orElse(owner).equals(owner)
                && (pool.isPresent() ? pool.equals(guestPool) : all != listed.contains(vmid));
    }
}
