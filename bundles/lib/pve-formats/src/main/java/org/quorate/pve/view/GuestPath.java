package org.quorate.pve.view;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The meaning of a path {@code nodes/NODE/TYPE/ID.conf}. Ordered by ID, with the file that {@code .vmlist} has for an ID first.
 *
 * @param listed whether {@code .vmlist} has the file. The file system permits one such file for each ID, and any number of others, such as
 *     those in a directory {@code nodes/n1.old}.
 */
record GuestPath(String path, String node, String directory, long id, boolean listed) implements Comparable<GuestPath> {
    private static final Pattern PATH = Pattern.compile("nodes/([^/]+)/(qemu-server|lxc|openvz)/([0-9]{1,18})\\.conf");
    private static final Pattern NODE = Pattern.compile("(?!-)[A-Za-z0-9-]+(?<!-)");
    private static final long MAX_LISTED_ID = 0xFFFF_FFFFL;

    static Optional<GuestPath> of(String path) {
        var parts = PATH.matcher(path);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long id = Long.parseLong(parts.group(3));
        boolean listed = id <= MAX_LISTED_ID
                && !parts.group(3).startsWith("0")
                && NODE.matcher(parts.group(1)).matches();
        return Optional.of(new GuestPath(path, parts.group(1), parts.group(2), id, listed));
    }

    /** Returns a key that precedes all files with an ID. */
    static GuestPath before(long id) {
        return new GuestPath("", "", "", id, true);
    }

    @Override
    public int compareTo(GuestPath other) {
        if (id != other.id) {
            return Long.compare(id, other.id);
        }
        return listed != other.listed ? Boolean.compare(other.listed, listed) : path.compareTo(other.path);
    }
}
