package org.quorate.clusterfs.nio;

import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;

/** Attributes of one moment. The tree has one time for each entry, in seconds. */
record TreeAttributes(TreeEntry entry) implements PosixFileAttributes {
    @Override
    public FileTime lastModifiedTime() {
        return FileTime.from(Integer.toUnsignedLong(entry.mtimeSeconds()), TimeUnit.SECONDS);
    }

    @Override
    public FileTime lastAccessTime() {
        return lastModifiedTime();
    }

    @Override
    public FileTime creationTime() {
        return lastModifiedTime();
    }

    @Override
    public boolean isRegularFile() {
        return entry.kind() == Kind.FILE;
    }

    @Override
    public boolean isDirectory() {
        return entry.kind() == Kind.DIRECTORY;
    }

    @Override
    public boolean isSymbolicLink() {
        return entry.kind() == Kind.LINK;
    }

    @Override
    public boolean isOther() {
        return false;
    }

    @Override
    public long size() {
        return entry.size();
    }

    @Override
    public Object fileKey() {
        return entry.inode();
    }

    @Override
    public UserPrincipal owner() {
        return Owners.USER;
    }

    @Override
    public GroupPrincipal group() {
        return Owners.GROUP;
    }

    /** The constants are in the order of the bits, from the owner's read on. */
    @Override
    public Set<PosixFilePermission> permissions() {
        var all = PosixFilePermission.values();
        var permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (var permission : all) {
            if ((entry.mode() >> (all.length - 1 - permission.ordinal()) & 1) != 0) {
                permissions.add(permission);
            }
        }
        return permissions;
    }
}
