package org.quorate.storage;

/** Reports that a storage operation failed. The message names the storage or volume, the problem and the remedy. */
public final class StorageException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message for the operator. */
    public StorageException(String message) {
        super(message);
    }

    /** Creates an exception with a message for the operator, and its cause. */
    public StorageException(String message, Throwable cause) {
        super(message, cause);
    }
}
