package org.quorate.clusterfs.nio;

import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.tree.TreeError;

/** Attributes of what is at a path. What the tree does not keep is set as on the mount: without effect, or not at all. */
record TreeAttributeView(String name, TreePath path, boolean follow) implements PosixFileAttributeView {
    @Override
    public TreeAttributes readAttributes() throws IOException {
        return new TreeAttributes(
                path.getFileSystem().lookup().existing(path, follow).entry());
    }

    /** Whole seconds of the time of the last change; the other times are that one. */
    @Override
    public void setTimes(
            @Nullable FileTime lastModifiedTime, @Nullable FileTime lastAccessTime, @Nullable FileTime createTime)
            throws IOException {
        var place = path.getFileSystem().lookup().existing(path, follow);
        if (lastModifiedTime != null) {
            long seconds = Math.clamp(lastModifiedTime.to(TimeUnit.SECONDS), 0, 0xFFFF_FFFFL);
            Refusals.await(path.getFileSystem().tree().touch(place.path(), (int) seconds), path, null);
        }
    }

    /** Succeeds, so that copies with their attributes do: the place in the tree decides. */
    @Override
    public void setPermissions(Set<PosixFilePermission> perms) throws IOException {
        path.getFileSystem().lookup().existing(path, follow);
    }

    @Override
    public UserPrincipal getOwner() throws IOException {
        return readAttributes().owner();
    }

    @Override
    public void setOwner(UserPrincipal owner) throws IOException {
        path.getFileSystem().lookup().existing(path, follow);
        if (!owner.getName().equals(Owners.USER.getName())) {
            throw Refusals.of(TreeError.EPERM, path);
        }
    }

    @Override
    public void setGroup(GroupPrincipal group) throws IOException {
        path.getFileSystem().lookup().existing(path, follow);
        if (!Owners.isKnown(group)) {
            throw Refusals.of(TreeError.EPERM, path);
        }
    }
}
