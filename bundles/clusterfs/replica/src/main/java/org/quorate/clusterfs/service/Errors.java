package org.quorate.clusterfs.service;

import org.quorate.clusterfs.tree.Errno;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Refusals as callers see them. */
final class Errors {
    static final String NO_QUORUM = "no quorum";

    static final String CONTENT_LOST = "the temporary file lost content in a crash or partition; write it again";

    private Errors() {}

    static TreeException of(Errno errno, String what) {
        return of(errno, what, reason(errno));
    }

    static TreeException of(Errno errno, String what, String reason) {
        return new TreeException(TreeError.valueOf(errno.name()), what + ": " + reason);
    }

    static TreeException outcomeUnknown(Errno errno, String what, String reason) {
        return TreeException.outcomeUnknown(
                TreeError.valueOf(errno.name()),
                what + ": " + reason.replace("; try again", "") + "; the change may still be applied");
    }

    static String reason(Errno errno) {
        return switch (errno) {
            case EPERM -> "not allowed";
            case ENOENT -> "no such entry";
            case EIO -> "this node cannot write its database; 'quorate file status' shows the cause";
            case EACCES -> "operation not permitted on this path";
            case EBUSY -> "the group is being re-formed; try again";
            case EEXIST -> "the entry, or a guest with this id, exists";
            case ENOTDIR -> "the path or one of its parents is not a directory";
            case EISDIR -> "is a directory";
            case EINVAL ->
                "a name is empty, '.', '..' or has a NUL, an offset is negative, or it would be moved into itself";
            case EFBIG -> "the file would be too large";
            case ENOSPC -> "the cluster file system is full (entries, bytes or total path length); remove files";
            case ENAMETOOLONG -> "the name is too long";
            case ENOTEMPTY -> "the directory is not empty";
        };
    }
}
