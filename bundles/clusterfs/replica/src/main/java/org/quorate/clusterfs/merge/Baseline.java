package org.quorate.clusterfs.merge;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.clusterfs.tree.Tree;

/**
 * The paths and fingerprints of the cluster file system at one version, and the content of its account files. Immutable.
 *
 * <p>Computing them reads every byte, so that is left to the first caller that needs them, normally the store thread.
 */
public final class Baseline {
    private final long version;
    private final Map<String, Content> accounts;
    private volatile Source source;

    private sealed interface Source {}

    private record Unread(Tree tree) implements Source {}

    private record Listing(Map<String, Fingerprint> paths) implements Source {}

    /** Creates the baseline of a tree. */
    public Baseline(Tree tree) {
        this.version = tree.version();
        this.accounts = AccountMerge.PATHS.stream()
                .collect(Collectors.toMap(path -> path, path -> Content.of(tree.find(path))));
        this.source = new Unread(tree);
    }

    Baseline(long version, Map<String, Fingerprint> paths, Map<String, Content> accounts) {
        this.version = version;
        this.accounts = accounts;
        this.source = new Listing(paths);
    }

    /** Returns the version of the tree. */
    public long version() {
        return version;
    }

    /** Returns the content of the account files by path; empty if it is not known. */
    Map<String, Content> accounts() {
        return accounts;
    }

    /** Returns whether a path existed. */
    public boolean has(String path) {
        return switch (source) {
            case Listing listing -> listing.paths().containsKey(path);
            case Unread(var tree) -> tree.find(path) != null;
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
                var listing = new Listing(Collections.unmodifiableMap(paths));
                source = listing;
                yield listing.paths();
            }
        };
    }
}
