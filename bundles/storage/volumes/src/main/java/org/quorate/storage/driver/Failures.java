package org.quorate.storage.driver;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalLong;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;

/** Turns I/O errors into messages for the operator. */
final class Failures {
    /** The format of a volume that cannot be opened. */
    static final String UNREADABLE = "unreadable";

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

    /** Describes a volume that exists but cannot be opened, so that it can be listed and deleted. */
    static Volume unreadable(StorageSettings storage, String name, Path path, String content) {
        var id = new VolumeId(storage.id(), name);
        return new Volume(
                id.toString(),
                path,
                UNREADABLE,
                content,
                0,
                id.owner().map(OptionalLong::of).orElseGet(OptionalLong::empty),
                storage.shared());
    }
}
