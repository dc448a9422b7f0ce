package org.quorate.clusterfs.nio;

import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.LinkOption;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import org.quorate.clusterfs.nio.Lookup.Existing;
import org.quorate.clusterfs.nio.Lookup.Place;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** A copy or a move inside the tree. A file that is replaced is the old or the new one to everybody, never missing or half. */
record Transfer(TreeFileSystem files, TreePath source, TreePath target, Set<CopyOption> options) {
    void copy() throws IOException {
        if (options.contains(StandardCopyOption.ATOMIC_MOVE)) {
            throw new UnsupportedOperationException("ATOMIC_MOVE is not supported for a copy");
        }
        var from = files.lookup().existing(source, !options.contains(LinkOption.NOFOLLOW_LINKS));
        var to = files.lookup().place(target, false);
        if (isSame(from, to)) {
            return;
        }
        if (from.entry().kind() == Kind.LINK) {
            throw Refusals.of(TreeError.EPERM, target);
        }
        boolean replaces = makeRoom(from, to);
        if (from.entry().kind() == Kind.DIRECTORY) {
            Refusals.await(files.tree().mkdir(to.path()), source, target);
        } else {
            copyContent(from, to, replaces);
        }
        if (options.contains(StandardCopyOption.COPY_ATTRIBUTES)) {
            Refusals.await(files.tree().touch(to.path(), from.entry().mtimeSeconds()), source, target);
        }
    }

    private void copyContent(Existing from, Place to, boolean replaces) throws IOException {
        byte[] content;
        try {
            content = files.tree().content(from.path()); // the entry may have been replaced since
        } catch (TreeException e) {
            throw Refusals.of(e, source, target);
        }
        if (replaces) {
            Refusals.await(files.tree().put(to.path(), content), source, target);
            return;
        }
        Refusals.await(files.tree().create(to.path()), source, target); // refused if somebody else was faster
        if (content.length > 0) {
            Refusals.await(files.tree().write(to.path(), 0, content), source, target);
        }
    }

    void move() throws IOException {
        var from = files.lookup().existing(source, false);
        var to = files.lookup().place(target, false);
        if (isSame(from, to)) {
            return;
        }
        if (!options.contains(StandardCopyOption.ATOMIC_MOVE)) {
            makeRoom(from, to);
        }
        Refusals.await(files.tree().rename(from.path(), to.path()), source, target);
    }

    private static boolean isSame(Existing from, Place to) {
        return to.entry() != null && to.entry().inode() == from.entry().inode();
    }

    /** Whether a file is there to be replaced by a file; what else is there and may be replaced is removed. */
    private boolean makeRoom(Existing from, Place to) throws IOException {
        if (to.entry() == null) {
            return false;
        }
        if (!options.contains(StandardCopyOption.REPLACE_EXISTING)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        if (from.entry().kind() == Kind.FILE && to.entry().kind() == Kind.FILE) {
            return true;
        }
        Refusals.await(files.tree().delete(to.path()), target, null);
        return false;
    }
}
