package org.quorate.pve.view;

import org.jspecify.annotations.Nullable;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;
import org.quorate.tree.TreeFile;

/** One version of a guest's configuration file, which is parsed when that is first needed. Immutable. */
public final class GuestEntry {
    private final GuestPath path;
    private final GuestType type;
    private final TreeFile file;
    private final Lazy<GuestConfig> config;
    private final Lazy<GuestLines> lines;

    /** Takes over what was parsed of the previous file at this path, if that had the same content. */
    GuestEntry(GuestPath path, TreeFile file, @Nullable GuestEntry previous) {
        var kind = path.directory().equals("qemu-server") ? GuestType.QEMU : GuestType.LXC;
        this.path = path;
        this.type = kind;
        this.file = file;
        if (previous != null && previous.file.hasSameContent(file)) {
            config = previous.config;
            lines = previous.lines;
        } else {
            config = new Lazy<>(() -> GuestConfig.parse(file.path(), kind, file.content()));
            lines = new Lazy<>(() -> GuestLines.parse(file.content()));
        }
    }

    /** Returns the VMID. */
    public long id() {
        return path.id();
    }

    /** Returns the kind of guest. */
    public GuestType type() {
        return type;
    }

    /** Returns the node in whose directory the file is. */
    public String node() {
        return path.node();
    }

    /** Returns whether {@code .vmlist} has the file. It lacks those in a directory whose name is not a valid host name. */
    public boolean isListed() {
        return path.listed();
    }

    /** Returns whether the file is where its type, node and ID lead. That of an OpenVZ container, or {@code 0100.conf}, is not. */
    boolean isUsable() {
        return path.listed()
                ? !path.directory().equals("openvz")
                : id() > 0 && type.path(node(), id()).equals(path.path());
    }

    /** Returns the file. */
    public TreeFile file() {
        return file;
    }

    /** Returns the valid settings. */
    public GuestConfig config() {
        return config.get();
    }

    /** Returns the unchecked lines. */
    public GuestLines lines() {
        return lines.get();
    }
}
