package org.quorate.timeseries.measurement;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The kinds of measured objects, with their status keys and columns. */
public enum Kind {
    /** Identified by the node name. */
    NODE(
            "(?:pve-node-[0-9.]+|pve2-node)/(" + Kind.NAME + ")",
            "uptime level time",
            "loadavg maxcpu cpu iowait memtotal memused swaptotal swapused roottotal rootused netin netout memavailable"),
    /** Identified by the VMID. */
    GUEST(
            "(?:pve-vm-[0-9.]+|pve2[.]3-vm)/([0-9]{1,9})",
            "uptime name status template time",
            "maxcpu cpu maxmem mem maxdisk disk netin netout diskread diskwrite"),
    /** Identified by {@code NODE/STORAGE}. */
    STORAGE("(?:pve-storage-[0-9.]+|pve2-storage)/(" + Kind.NAME + "/" + Kind.NAME + ")", "time", "total used"),
    /** Computed by each node for itself, so no status key matches. */
    CLUSTER(
            "(?!)",
            "time",
            "loadavg loadmax memused memtotal rotation link0 link1 link2 link3 link4 link5 link6 link7");

    /** Safe as a file name. */
    static final String NAME = "[A-Za-z0-9][A-Za-z0-9_.-]{0,127}";

    private static final Set<String> COUNTERS = Set.of("netin", "netout", "diskread", "diskwrite");

    final Pattern key;
    private final String leading;
    private final String archived;

    Kind(String key, String leading, String archived) {
        this.key = Pattern.compile(key);
        this.leading = leading;
        this.archived = archived;
    }

    /** Returns whether a column is a growing total of bytes, whose rate is archived. */
    public static boolean isCounter(String column) {
        return COUNTERS.contains(column);
    }

    /** Returns the names of the archived columns. */
    public List<String> archived() {
        return List.of(archived.split(" "));
    }

    /** Returns whether an object's name is well-formed, and therefore safe as a relative path. */
    public boolean isName(String name) {
        return name.matches(this == STORAGE ? NAME + "/" + NAME : NAME);
    }

    /** Returns the name of the directory for the archives of this kind. */
    public String directory() {
        return name().toLowerCase(Locale.ROOT);
    }

    List<String> columns() {
        return List.of((leading + " " + archived).split(" "));
    }
}
