package org.quorate.history;

import java.util.List;

/**
 * An entry that differs between two versions.
 *
 * @param directory whether it is a directory where it is there
 * @param sizeBefore in bytes; 0 if it was not there
 * @param sizeAfter in bytes; 0 if it is not there
 * @param lines hunks as {@code diff -u} has them; empty where nobody asked for one file, or if it is not text
 */
public record Difference(
        String path, EntryChange.Kind kind, boolean directory, int sizeBefore, int sizeAfter, List<String> lines) {}
