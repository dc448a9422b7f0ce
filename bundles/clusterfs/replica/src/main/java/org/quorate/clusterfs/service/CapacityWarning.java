package org.quorate.clusterfs.service;

import java.util.Optional;
import org.quorate.clusterfs.tree.Tree;

/** Warns once when the cluster file system is nearly full, and again only after usage has dropped. Thread-safe. */
final class CapacityWarning {
    private static final int NEARLY_PERCENT = 80;

    /** Hysteresis: usage must drop below this before the next warning. */
    private static final int ROOM_PERCENT = 75;

    private final Admission limits;
    private boolean told;

    CapacityWarning(Admission limits) {
        this.limits = limits;
    }

    /** Returns the warning that is due, if any. */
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
        return Optional.of("the cluster file system is nearly full: " + what + "; remove what is not needed, or raise "
                + setting + " on all nodes");
    }
}
