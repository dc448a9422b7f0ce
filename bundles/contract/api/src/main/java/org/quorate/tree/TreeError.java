package org.quorate.tree;

/** The reason why a file system operation failed. Names and numbers are those of Linux's errno. */
public enum TreeError {
    /** The operation is never permitted. */
    EPERM(1),
    /** No such entry. */
    ENOENT(2),
    /** The database failed. */
    EIO(5),
    /** No permission, or no quorum. */
    EACCES(13),
    /** A temporary failure: the membership is changing, or the request could not be sent before its deadline. */
    EBUSY(16),
    /** The entry exists. */
    EEXIST(17),
    /** A component is not a directory. */
    ENOTDIR(20),
    /** The entry is a directory. */
    EISDIR(21),
    /** An argument is invalid. */
    EINVAL(22),
    /** The file would be too large. */
    EFBIG(27),
    /** The file system is full. */
    ENOSPC(28),
    /** A name is too long. */
    ENAMETOOLONG(36),
    /** The directory is not empty. */
    ENOTEMPTY(39);

    private final int errno;

    TreeError(int errno) {
        this.errno = errno;
    }

    /** Returns the errno value on Linux. */
    public int errno() {
        return errno;
    }
}
