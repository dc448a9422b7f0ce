package org.quorate.storage.replication;

import java.io.EOFException;
import java.nio.file.FileSystemException;

/** Words exceptions for the operator. */
final class Failures {
    private static final int MAX_CHARS = 2000;

    private Failures() {}

    static String text(Exception e) {
        if (e instanceof EOFException) {
            return "the connection was closed";
        }
        var text = e instanceof FileSystemException || e instanceof RuntimeException || e.getMessage() == null
                ? e.toString()
                : e.getMessage();
        return text.substring(0, Math.min(text.length(), MAX_CHARS));
    }
}
