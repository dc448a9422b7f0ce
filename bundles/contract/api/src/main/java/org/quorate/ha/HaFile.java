package org.quorate.ha;

/** Names a configuration file of HA. */
public enum HaFile {
    /** The services. */
    RESOURCES("ha/resources.cfg"),
    /** The node and resource affinities. */
    RULES("ha/rules.cfg"),
    /** The groups of nodes. */
    GROUPS("ha/groups.cfg");

    private final String path;

    HaFile(String path) {
        this.path = path;
    }

    /** Returns the path in the cluster file system. */
    public String path() {
        return path;
    }
}
