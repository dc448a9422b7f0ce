package org.quorate.pve.formats;

import java.util.Locale;

/** The kinds of guests, and where their configuration files are. */
public enum GuestType {
    /** A virtual machine. */
    QEMU("qemu-server", "vm"),

    /** A container. */
    LXC("lxc", "ct");

    private final String directory;
    private final String haType;

    GuestType(String directory, String haType) {
        this.directory = directory;
        this.haType = haType;
    }

    /**
     * Returns the type with an {@link #id}.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static GuestType of(String id) {
        return valueOf(id.toUpperCase(Locale.ROOT));
    }

    /** Returns {@code qemu} or {@code lxc}, as in the API and in {@code .vmlist}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the path of a guest's configuration in the cluster file system. */
    public String path(String node, long vmid) {
        return "nodes/" + node + "/" + directory + "/" + vmid + ".conf";
    }

    /** Returns the pattern of the paths of all guests of this type. */
    public String glob() {
        return "nodes/*/" + directory + "/*.conf";
    }

    /** Returns a guest's ID as an HA resource, such as {@code vm:100}. */
    public String haId(long vmid) {
        return haType + ":" + vmid;
    }
}
