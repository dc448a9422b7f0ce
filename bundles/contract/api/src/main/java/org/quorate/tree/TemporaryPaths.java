package org.quorate.tree;

/**
 * The paths of the form {@code NAME.tmp.DIGITS}, under which Proxmox VE writes a file before it renames it. The content of such a file is
 * {@linkplain ClusterTree#fsync stored later} than it is acknowledged.
 */
public final class TemporaryPaths {
    private static final String SUFFIX = ".tmp.";

    private TemporaryPaths() {}

    /** Returns whether the last name of a path has that form. */
    public static boolean contains(String path) {
        int name = path.lastIndexOf('/') + 1;
        int digits = path.length();
        while (digits > name && path.charAt(digits - 1) >= '0' && path.charAt(digits - 1) <= '9') {
            digits--;
        }
        int suffix = digits - SUFFIX.length();
        return digits < path.length() && suffix > name && path.startsWith(SUFFIX, suffix);
    }
}
