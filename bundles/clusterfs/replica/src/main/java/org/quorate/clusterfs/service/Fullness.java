package org.quorate.clusterfs.service;

import java.util.Optional;
import org.quorate.clusterfs.tree.Tree;

/** Says once that the tree is nearly full, and again only after there was room. Thread safe. */
final class Fullness {
    private static final int NEARLY_PERCENT = 80;

    /** Less than that is room again: a tree at the mark must not be told of with each change. */
    private static final int ROOM_PERCENT = 75;

    private final Admission limits;
    private boolean told;

    Fullness(Admission limits) {
        this.limits = limits;
    }

    /** What is to be said of the tree as it is. */
    synchronized Optional<String> news(Tree tree) {
        long entries = 100L * tree.entries() / limits.maxEntries();
        long bytes = 100 * tree.bytes() / limits.maxBytes();
        long percent = Math.max(entries, bytes);
        if (percent < ROOM_PERCENT) {
            told = false;
        }
        if (told || percent < NEARLY_PERCENT) {
            return Optional.empty();
        }
        told = true;
        var what = entries > bytes
                ? tree.entries() + " of " + limits.maxEntries() + " entries"
                : tree.bytes() + " of " + limits.maxBytes() + " bytes";
        var setting = entries > bytes ? "max.entries" : "max.bytes";
        return Optional.of("the tree is nearly full: " + what + "; remove what is not needed, or raise " + setting
                + " on all nodes");
    }
}
