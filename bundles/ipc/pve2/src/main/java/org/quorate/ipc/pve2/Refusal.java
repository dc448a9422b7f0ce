package org.quorate.ipc.pve2;

/** The errno with which an operation fails. */
final class Refusal extends Exception {
    static final int EPERM = 1;
    static final int ENOENT = 2;
    static final int EIO = 5;
    static final int EINVAL = 22;
    static final int EFBIG = 27;

    /** An unknown operation. */
    static final int ECHRNG = 44;

    static final int ENOBUFS = 105;

    private static final long serialVersionUID = 1L;

    private final int errno;

    Refusal(int errno) {
        super(null, null, false, false);
        this.errno = errno;
    }

    /** Throws {@code EINVAL} unless the condition holds. */
    static void require(boolean valid) throws Refusal {
        if (!valid) {
            throw new Refusal(EINVAL);
        }
    }

    int errno() {
        return errno;
    }
}
