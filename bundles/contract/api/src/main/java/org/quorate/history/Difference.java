package org.quorate.history;

import java.util.List;

/**
 * An entry that differs between two versions.
 *
 * @param directory whether the entry is a directory in the version in which it exists
 * @param sizeBefore in bytes; 0 if the entry did not exist
 * @param sizeAfter in bytes; 0 if the entry no longer exists
 * @param lines hunks in {@code diff -u} format; empty unless a single text file was compared
 */
public record Difference(
        String path, EntryChange.Kind kind, boolean directory, int sizeBefore, int sizeAfter, List<String> lines) {}
