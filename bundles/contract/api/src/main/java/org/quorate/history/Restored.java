package org.quorate.history;

/**
 * The result of a restore.
 *
 * @param before version before the first change; restoring it rolls the operation back
 * @param after version after the last change; equal to {@code before} if nothing changed
 * @param written number of files rewritten or recreated
 * @param removed number of entries removed because they did not exist in the restored version
 * @param moved number of files moved back to their previous path
 * @param made number of directories recreated
 */
public record Restored(
        String path, String version, long before, long after, int written, int removed, int moved, int made) {}
