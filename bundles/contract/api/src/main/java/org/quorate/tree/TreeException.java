package org.quorate.tree;

/**
 * An operation failed. Usually it was refused and changed nothing. After a timeout, a membership change or a failure of the
 * store, the outcome can be unknown: see {@link #mayHaveBeenApplied()}.
 */
public final class TreeException extends Exception {
    private static final long serialVersionUID = 1L;

    private final TreeError error;
    private final boolean mayHaveBeenApplied;

    /** Creates a refusal that changed nothing. The message names the operation, the path and the reason. */
    public TreeException(TreeError error, String message) {
        this(error, message, false);
    }

    private TreeException(TreeError error, String message, boolean mayHaveBeenApplied) {
        super(message, null, false, false);
        this.error = error;
        this.mayHaveBeenApplied = mayHaveBeenApplied;
    }

    /** Creates the failure of a change that was sent and whose outcome is unknown. */
    public static TreeException outcomeUnknown(TreeError error, String message) {
        return new TreeException(error, message, true);
    }

    /**
     * Returns an exception that names the file being changed and the next step, if this is a refusal for lack of quorum. Returns this
     * exception otherwise. Use it where the refused operation is only a means, such as taking the file's lock.
     */
    public TreeException whileChanging(String path) {
        return !mayHaveBeenApplied && String.valueOf(getMessage()).endsWith("no quorum")
                ? new TreeException(error, "cannot change " + path + ": no quorum; run 'pvecm explain' to see why")
                : this;
    }

    /** Returns the reason as an errno. */
    public TreeError error() {
        return error;
    }

    /**
     * Returns whether the change may have been applied, or may still be applied later, at most once. Before it repeats a
     * change that is not idempotent, the caller should then call {@link ClusterTree#sync} and read. If this returns false,
     * the change was not applied and never will be.
     */
    public boolean mayHaveBeenApplied() {
        return mayHaveBeenApplied;
    }
}
