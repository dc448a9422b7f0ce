package org.quorate.history.service;

import org.quorate.support.FileNames;

/**
 * Paths as SQLite has text. A byte of a name that is not UTF-8 is a lone surrogate in the tree, which is no text to SQLite:
 * it is kept as a character of the last private plane.
 */
final class Names {
    private static final int PLANE = 0x10_0000;

    private Names() {}

    static String toText(String path) {
        if (!FileNames.hasSurrogate(path)) {
            return path;
        }
        return path.codePoints()
                .map(point ->
                        point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE ? PLANE + point : point)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    static String fromText(String text) {
        if (!FileNames.hasSurrogate(text)) {
            return text;
        }
        return text.codePoints()
                .map(point -> point >= PLANE + Character.MIN_SURROGATE && point <= PLANE + Character.MAX_SURROGATE
                        ? point - PLANE
                        : point)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    static boolean isAtOrBelow(String path, String folder) {
        return folder.isEmpty()
                || path.startsWith(folder) && (path.length() == folder.length() || path.charAt(folder.length()) == '/');
    }

    static String folder(String path) {
        return path.substring(0, Math.max(path.lastIndexOf('/'), 0));
    }

    static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static String path(String folder, String name) {
        return folder.isEmpty() ? name : folder + "/" + name;
    }
}
