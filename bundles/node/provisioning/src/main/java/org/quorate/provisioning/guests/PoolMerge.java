package org.quorate.provisioning.guests;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.access.Pool;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;

/**
 * Adds the pools of a joining node to the cluster's {@code user.cfg}, and finds the ACL entries that then cover what it brings.
 *
 * @param own the {@link Belongings} of the node
 */
record PoolMerge(FileSet own) {
    void addTo(ImportPlan plan, FileSet cluster) {
        var users = cluster.users();
        var existing = users.pools();
        for (var pool : own.users().pools().values()) {
            var members = pool.memberPaths().isEmpty() ? "no members" : ImportPlan.names(pool.memberPaths());
            plan.changes()
                    .add(
                            existing.containsKey(pool.name())
                                    ? "extend the cluster's pool " + pool.name() + " by " + members
                                    : "add the pool " + pool.name() + " with " + members);
            var path = Pool.pathOf(pool.name());
            if (!pool.memberPaths().isEmpty()) {
                addRisk(plan, users, "the members of the pool " + pool.name(), path);
            }
        }
        var known = cluster.storages();
        own.storages().storages().stream()
                .filter(storage -> known.find(storage.id()).isEmpty())
                .forEach(storage -> addRisk(plan, users, "the storage " + storage.id(), "/storage/" + storage.id()));
        var general = entries(
                users, rule -> rule.propagates() && Set.of("/", "/vms", "/pool").contains(rule.path()));
        if (!general.isEmpty() && !own.guests().isEmpty()) {
            plan.warnings()
                    .add("the cluster's general ACL entries also apply to the imported guests: "
                            + ImportPlan.names(general));
        }
    }

    /** An entry for a name was granted with another object in mind, unlike one for all objects. */
    private static void addRisk(ImportPlan plan, UserConfig users, String object, String path) {
        var entries = entries(
                users,
                rule -> rule.path().equals(path)
                        || (rule.propagates()
                                && rule.path().lastIndexOf('/') > 0
                                && path.startsWith(rule.path() + "/")));
        if (!entries.isEmpty()) {
            plan.risks()
                    .add("ACL entries of the cluster would give access to " + object + " (" + ImportPlan.names(entries)
                            + "); remove them, or use another name on this node");
        }
    }

    private static List<String> entries(UserConfig users, Predicate<UserConfig.Rule> selected) {
        return users.rules().stream()
                .filter(selected)
                .map(rule -> rule.subject() + " as " + rule.role() + " on " + rule.path())
                .toList();
    }

    /** Returns the cluster's file with the node's pools, and those of their members that are given. Repeating it changes nothing. */
    UserConfig merge(UserConfig cluster, Collection<Long> guests, Collection<String> storages) {
        var guestIds = guests.stream().map(Object::toString).collect(Collectors.toSet());
        var merged = cluster;
        var existing = cluster.entries(Kind.POOL);
        for (var pool : own.users().entries(Kind.POOL).entrySet()) {
            var before = existing.getOrDefault(pool.getKey(), Map.of());
            var fields = new HashMap<>(before);
            fields.putIfAbsent("comment", pool.getValue().getOrDefault("comment", ""));
            fields.put("vms", union(before, pool.getValue(), "vms", guestIds));
            fields.put("storages", union(before, pool.getValue(), "storages", storages));
            if (!fields.equals(before)) {
                merged = merged.with(Kind.POOL, pool.getKey(), fields);
            }
        }
        return merged;
    }

    private static String union(
            Map<String, String> before, Map<String, String> added, String field, Collection<String> permitted) {
        var text = before.getOrDefault(field, "");
        var members = new LinkedHashSet<>(UserConfig.words(text));
        var arriving = UserConfig.words(added.getOrDefault(field, "")).stream()
                .filter(permitted::contains)
                .toList();
        return members.addAll(arriving) ? String.join(",", members) : text;
    }

    /** Returns the text of the pools that have one of these members, without their other members. */
    String having(Collection<Long> guests, Collection<String> storages) {
        var users = merge(UserConfig.parse(new byte[0]), guests, storages);
        for (var pool : own.users().pools().values()) {
            if (pool.guests().stream().noneMatch(guests::contains)
                    && pool.storages().stream().noneMatch(storages::contains)) {
                users = users.without(Kind.POOL, pool.name());
            }
        }
        return users.text();
    }
}
