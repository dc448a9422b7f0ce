package org.quorate.clusterfs.nio;

import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Refusals of the tree as the exceptions that the JDK makes of the same errno on a disk, with the words of Linux. */
final class Refusals {
    private Refusals() {}

    /** Waits until a change is made; the tree answers within a bounded time. */
    static void await(CompletableFuture<Long> change, Path path, @Nullable Path other) throws FileSystemException {
        try {
            change.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof TreeException refusal) {
                throw of(refusal, path, other);
            }
            throw e;
        }
    }

    static FileSystemException of(TreeException refusal, Path path, @Nullable Path other) {
        var exception = of(refusal.error(), path, other, String.valueOf(refusal.getMessage()));
        exception.initCause(refusal);
        return exception;
    }

    /** Of what is refused here, before the tree is asked. */
    static FileSystemException of(TreeError error, Path path) {
        return of(error, path, null, "");
    }

    private static FileSystemException of(TreeError error, Path path, @Nullable Path other, String detail) {
        var file = path.toString();
        var second = other == null ? null : other.toString();
        var reason = detail.isEmpty() ? words(error) : words(error) + " (" + detail + ")";
        return switch (error) {
            case ENOENT -> new NoSuchFileException(file, second, reason);
            case EEXIST -> new FileAlreadyExistsException(file, second, reason);
            case EACCES -> new AccessDeniedException(file, second, reason);
            case ENOTEMPTY -> new DirectoryNotEmptyException(file);
            case EPERM, EIO, EBUSY, ENOTDIR, EISDIR, EINVAL, EFBIG, ENOSPC, ENAMETOOLONG ->
                new FileSystemException(file, second, reason);
        };
    }

    private static String words(TreeError error) {
        return switch (error) {
            case EPERM -> "Operation not permitted";
            case ENOENT -> "No such file or directory";
            case EIO -> "Input/output error";
            case EACCES -> "Permission denied";
            case EBUSY -> "Device or resource busy";
            case EEXIST -> "File exists";
            case ENOTDIR -> "Not a directory";
            case EISDIR -> "Is a directory";
            case EINVAL -> "Invalid argument";
            case EFBIG -> "File too large";
            case ENOSPC -> "No space left on device";
            case ENAMETOOLONG -> "File name too long";
            case ENOTEMPTY -> "Directory not empty";
        };
    }
}
