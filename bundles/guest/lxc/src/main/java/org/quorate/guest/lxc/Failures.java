package org.quorate.guest.lxc;

import java.io.IOException;
import java.nio.file.FileSystemException;
import org.quorate.guest.GuestException;

/** Builds the exceptions of this runtime, whose messages name the container. */
final class Failures {
    private Failures() {}

    static GuestException of(GuestException.Kind kind, long id, String problem) {
        return new GuestException(kind, "container " + id + ": " + problem);
    }

    static GuestException failed(long id, String action, IOException cause) {
        return new GuestException(
                GuestException.Kind.FAILED, "container " + id + ": cannot " + action + ": " + describe(cause), cause);
    }

    /** Returns the message, with the type if the message is only a path. */
    static String describe(IOException failure) {
        boolean bare = failure instanceof FileSystemException file && file.getReason() == null;
        return failure.getMessage() + (bare ? " (" + failure.getClass().getSimpleName() + ")" : "");
    }
}
