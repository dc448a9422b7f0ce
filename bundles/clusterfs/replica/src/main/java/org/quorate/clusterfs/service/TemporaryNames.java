package org.quorate.clusterfs.service;

import java.util.concurrent.atomic.AtomicLong;
import org.quorate.clusterfs.tree.Paths;

/**
 * Names for files that exist only while a replacement is on its way. They are in the directory of their target, so they
 * have its rights, and are no path of a guest. The start of the process is in the name: what another one left is known
 * by it.
 */
final class TemporaryNames {
    private final String own;
    private final AtomicLong last = new AtomicLong();

    /** Names up to this number belong to requests that have ended. */
    private volatile long abandoned;

    TemporaryNames(long startMillis) {
        own = Paths.REPLACEMENT + Long.toHexString(startMillis) + "-";
    }

    String beside(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1) + own + Long.toHexString(last.incrementAndGet());
    }

    /** Whether this process or another made it. */
    static boolean isTemporary(String name) {
        return name.startsWith(Paths.REPLACEMENT);
    }

    /** Declares all names so far unused: their requests were refused. */
    void abandonAll() {
        abandoned = last.get();
    }

    /** Returns whether the name belongs to an earlier process or to an abandoned request. */
    boolean isLeftOver(String name) {
        if (!name.startsWith(own)) {
            return isTemporary(name);
        }
        try {
            return Long.parseLong(name.substring(own.length()), 16) <= abandoned;
        } catch (NumberFormatException _) {
            return false; // a user's file
        }
    }
}
