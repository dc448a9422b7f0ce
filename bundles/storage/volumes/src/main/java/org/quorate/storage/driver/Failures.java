package org.quorate.storage.driver;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import org.quorate.storage.StorageException;

/** Turns I/O errors into messages for the operator. */
final class Failures {
    private Failures() {}

    /** Describes a failed action, such as {@code create /srv/a.raw}. */
    static StorageException cannot(String action, IOException e) {
        var reason = switch (e) {
            case AccessDeniedException _ -> "permission denied: " + e.getMessage();
            case NoSuchFileException _ -> "no such file or directory: " + e.getMessage();
            case FileAlreadyExistsException _ -> "a file is in the way: " + e.getMessage();
            default -> Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
        };
        return new StorageException("cannot " + action + ": " + reason, e);
    }

    static StorageException missing(String volume) {
        return new StorageException("volume " + volume + " does not exist; check pvesm list");
    }
}
