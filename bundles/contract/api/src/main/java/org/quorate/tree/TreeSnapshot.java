package org.quorate.tree;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The replicated files of this node's replica at one moment. Generated files and links are not included. Immutable.
 *
 * <p>A snapshot keeps replaced content in memory, so do not hold one for long.
 */
@ProviderType
public interface TreeSnapshot {
    /** Returns the file at a path; empty if there is none, or if it is a directory. */
    Optional<TreeFile> file(String path);

    /** Returns the files below a directory, at any depth and in no particular order; none if the directory does not exist. */
    List<TreeFile> files(String directory);

    /**
     * Returns the paths that may have another file than in the given snapshot, which can be older or newer. A rename yields both paths. The
     * time depends on the number of changes, not on the number of files.
     *
     * @return empty if the snapshots cannot be compared, so that any file may differ
     */
    default Optional<Set<String>> changedSince(TreeSnapshot other) {
        return Optional.empty();
    }
}
