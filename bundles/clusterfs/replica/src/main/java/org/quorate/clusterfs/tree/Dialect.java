package org.quorate.clusterfs.tree;

/** The rules for the few changes that pmxcfs and release 0.1.0 apply differently. All members must choose the same. */
public enum Dialect {
    /**
     * For a group that may include pmxcfs. A directory at any depth below {@code priv/lock} is a lock for rename and unlock. A refused
     * rename of a non-empty directory removes an empty target directory, without a new version.
     */
    PMXCFS,

    /** For a group of Quorate nodes, which may include release 0.1.0. Only direct children are locks, and a refusal changes nothing. */
    QUORATE
}
