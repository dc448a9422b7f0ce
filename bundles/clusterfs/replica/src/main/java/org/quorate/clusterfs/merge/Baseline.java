package org.quorate.clusterfs.merge;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.clusterfs.tree.Tree;

/**
 * The paths and fingerprints of the cluster file system at one version. Immutable.
 *
 * <p>Computing them reads every byte, so that is left to the first caller that needs them, normally the store thread.
 */
public final class Baseline {
    private final long version;
    private volatile Source source;

    private sealed interface Source {}

    private record Unread(Tree tree) implements Source {}

    private record Listing(String digest, Map<String, Fingerprint> paths) implements Source {}

    /** Creates the baseline of a tree. */
    public Baseline(Tree tree) {
        this.version = tree.version();
        this.source = new Unread(tree);
    }

    Baseline(long version, String digest, Map<String, Fingerprint> paths) {
        this.version = version;
        this.source = new Listing(digest, paths);
    }

    /** Returns the version of the tree. */
    public long version() {
        return version;
    }

    /** Returns the tree's {@link org.quorate.clusterfs.tree.TreeIndex#entriesDigest()}. */
    public String digest() {
        return switch (source) {
            case Unread(var tree) -> tree.index().entriesDigest();
            case Listing listing -> listing.digest();
        };
    }

    Fingerprint at(String path) {
        return paths().getOrDefault(path, Fingerprint.ABSENT);
    }

    Map<String, Fingerprint> paths() {
        return switch (source) {
            case Listing listing -> listing.paths();
            case Unread(var tree) -> {
                var paths = new LinkedHashMap<String, Fingerprint>();
                tree.inodes().forEach(entry -> paths.put(entry.path(), Fingerprint.of(entry)));
                var listing = new Listing(tree.index().entriesDigest(), Collections.unmodifiableMap(paths));
                source = listing;
                yield listing.paths();
            }
        };
    }
}
