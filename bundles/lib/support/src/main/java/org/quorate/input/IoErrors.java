package org.quorate.input;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** Describes I/O errors for the operator; Java's own messages are often only the path. */
public final class IoErrors {
    private IoErrors() {}

    /** Returns the cause in a few words, after the path if the error has one. */
    public static String withPath(IOException e) {
        return (e instanceof FileSystemException failed ? failed.getFile() + ": " : "") + describe(e);
    }

    /** Returns the cause in a few words. */
    public static String describe(IOException e) {
        return switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "no such file or directory";
            case NotDirectoryException _, FileAlreadyExistsException _ -> "a file is in the way";
            case FileSystemException failed when failed.getReason() != null -> failed.getReason();
            default -> e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        };
    }
}
