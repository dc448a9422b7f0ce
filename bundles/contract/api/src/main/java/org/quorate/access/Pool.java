package org.quorate.access;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A pool of guests and storages. Roles on the pool apply to its members.
 *
 * @param name the name; that of a nested pool includes its parents, as in {@code shop/web}
 * @param guests guest IDs, in ascending order
 * @param storages storage names, in ascending order
 */
public record Pool(String name, String comment, Set<Long> guests, Set<String> storages) {
    /** Regular expression for a pool name. */
    public static final String NAME = "[A-Za-z0-9._-]+(?:/[A-Za-z0-9._-]+){0,2}";

    /** Regular expression for the ID of a member guest. */
    public static final String GUEST = "[0-9]{1,9}";

    /** Regular expression for the name of a member storage. */
    public static final String STORAGE = "[A-Za-z][A-Za-z0-9._-]*";

    /** Copies the members. */
    public Pool {
        guests = Collections.unmodifiableSet(new TreeSet<>(guests));
        storages = Collections.unmodifiableSet(new TreeSet<>(storages));
    }

    /** Returns the ACL path of the pool with this name. */
    public static String pathOf(String name) {
        return "/pool/" + name;
    }

    /** Returns the ACL paths of the members. */
    public List<String> memberPaths() {
        return Stream.concat(
                        guests.stream().map(id -> "/vms/" + id),
                        storages.stream().map(id -> "/storage/" + id))
                .toList();
    }
}
