package org.quorate.guest.migration;

import java.nio.file.FileSystemException;

/** Turns exceptions into text for the operator. */
final class Failures {
    private Failures() {}

    static String describe(Exception failure) {
        if (failure instanceof InterruptedException) {
            return "interrupted";
        }
        var message = failure.getMessage();
        return message == null || failure instanceof RuntimeException || failure instanceof FileSystemException
                ? failure.toString()
                : message;
    }
}
