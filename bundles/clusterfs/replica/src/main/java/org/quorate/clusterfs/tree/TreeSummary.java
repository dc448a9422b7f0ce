package org.quorate.clusterfs.tree;

/**
 * As much of a {@link TreeIndex} as tells whose tree counts, and who has the same. Summaries are equal where trees are.
 *
 * @param version of the tree
 * @param rootMtimeSeconds since the epoch, unsigned
 * @param digest SHA-256 of the index, in lower-case hexadecimal digits
 */
public record TreeSummary(long version, int rootMtimeSeconds, String digest) {
    /** Whether this tree counts rather than the other: it has the higher version, or the same and the younger root. */
    public boolean isAhead(TreeSummary other) {
        return version != other.version
                ? version > other.version
                : Integer.compareUnsigned(rootMtimeSeconds, other.rootMtimeSeconds) > 0;
    }
}
