package org.quorate.clusterfs.operations;

import java.util.Optional;
import org.quorate.pve.edit.TreePath;
import org.quorate.spi.operation.OperationException;
import org.quorate.tree.RuntimeState;

/** Decides which paths the checked operations may change. */
final class FilePaths {
    /** The name of a file's lock contains the path, and a name has at most 255 bytes. */
    private static final int MAX_LOCKED_CHARS = 250;

    private FilePaths() {}

    /** Returns a clean path that these routes may change. */
    static String changeable(String parameter, TreePath path) {
        var clean = path.direct(parameter);
        if (clean.isEmpty() || clean.length() > MAX_LOCKED_CHARS) {
            throw OperationException.invalid(parameter, "must have 1 to " + MAX_LOCKED_CHARS + " characters");
        }
        guard(clean).ifPresent(reason -> {
            throw OperationException.invalid(parameter, reason);
        });
        return clean;
    }

    /** Returns why these routes do not change a path, and the alternative. */
    static Optional<String> guard(String path) {
        if (isWithin(path, "corosync.conf")) {
            return Optional.of(
                    "corosync.conf is changed with a plan and a confirmation; use /cluster/config/corosync or 'quorate config apply'");
        }
        if (isWithin(path, "ha/fence.cfg")) {
            return Optional.of(
                    "ha/fence.cfg is staged, tested and committed; use /cluster/fence/pending or 'quorate fence device'");
        }
        if (isWithin(path, "priv/lock")) {
            return Optional.of("priv/lock contains the locks of running operations; a lock expires after 120 seconds");
        }
        return RuntimeState.contains(path)
                ? Optional.of(
                        path
                                + " is runtime state, and a change could let two nodes act at once; use /cluster/ha or /cluster/fence")
                : Optional.empty();
    }

    private static boolean isWithin(String path, String top) {
        return path.equals(top) || path.startsWith(top + "/");
    }
}
