package org.quorate.clusterfs.nio;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A path as on Linux: names between slashes. Relative ones begin at the root of the tree. */
final class TreePath implements Path {
    private final TreeFileSystem files;
    private final boolean absolute;

    /** Empty for the root; one empty name for the empty path. */
    private final List<String> names;

    private TreePath(TreeFileSystem files, boolean absolute, List<String> names) {
        this.files = files;
        this.absolute = absolute;
        this.names = absolute || !names.isEmpty() ? List.copyOf(names) : List.of("");
    }

    static TreePath of(TreeFileSystem files, String text) {
        int nul = text.indexOf(0);
        if (nul >= 0) {
            throw new InvalidPathException(text.replace("\0", "\\0"), "Nul character not allowed", nul);
        }
        var names =
                Arrays.stream(text.split("/")).filter(name -> !name.isEmpty()).toList();
        return new TreePath(files, text.startsWith("/"), names);
    }

    /** The path as one of this provider. */
    static TreePath of(Path path) {
        if (path instanceof TreePath own) {
            return own;
        }
        throw new ProviderMismatchException(path + " is not a path in the cluster file system");
    }

    /** From the root; nothing for the root itself. */
    List<String> names() {
        return isEmpty() ? List.of() : names;
    }

    private boolean isEmpty() {
        return !absolute && names.getFirst().isEmpty();
    }

    private TreePath with(boolean isAbsolute, List<String> others) {
        return new TreePath(files, isAbsolute, others);
    }

    @Override
    public TreeFileSystem getFileSystem() {
        return files;
    }

    @Override
    public boolean isAbsolute() {
        return absolute;
    }

    @Override
    public @Nullable TreePath getRoot() {
        return absolute ? with(true, List.of()) : null;
    }

    @Override
    public @Nullable TreePath getFileName() {
        return names.isEmpty() ? null : with(false, List.of(names.getLast()));
    }

    @Override
    public @Nullable TreePath getParent() {
        if (names.size() > 1) {
            return with(absolute, names.subList(0, names.size() - 1));
        }
        return names.isEmpty() ? null : getRoot();
    }

    @Override
    public int getNameCount() {
        return names.size();
    }

    @Override
    public TreePath getName(int index) {
        return subpath(index, index + 1);
    }

    @Override
    public TreePath subpath(int beginIndex, int endIndex) {
        if (beginIndex < 0 || endIndex > names.size() || beginIndex >= endIndex) {
            throw new IllegalArgumentException(
                    "invalid name range " + beginIndex + " to " + endIndex + " of '" + this + "'");
        }
        return with(false, names.subList(beginIndex, endIndex));
    }

    @Override
    public boolean startsWith(Path other) {
        return other instanceof TreePath path
                && path.files == files
                && path.absolute == absolute
                && path.names.size() <= names.size()
                && names.subList(0, path.names.size()).equals(path.names);
    }

    @Override
    public boolean endsWith(Path other) {
        if (!(other instanceof TreePath path) || path.files != files || path.names.size() > names.size()) {
            return false;
        }
        int rest = names.size() - path.names.size();
        return names.subList(rest, names.size()).equals(path.names) && (!path.absolute || absolute && rest == 0);
    }

    @Override
    public TreePath normalize() {
        var kept = new ArrayList<String>();
        for (var name : names()) {
            boolean goesUp = name.equals("..");
            if (goesUp && !kept.isEmpty() && !kept.getLast().equals("..")) {
                kept.removeLast();
            } else if (!name.equals(".") && !(goesUp && absolute)) {
                kept.add(name);
            }
        }
        return with(absolute, kept);
    }

    @Override
    public TreePath resolve(Path other) {
        var path = of(other);
        if (path.absolute) {
            return path;
        }
        var all = new ArrayList<>(names());
        all.addAll(path.names());
        return with(absolute, all);
    }

    @Override
    public TreePath relativize(Path other) {
        var target = of(other);
        if (target.absolute != absolute) {
            throw new IllegalArgumentException(
                    "'" + other + "' and '" + this + "' must both be absolute or both be relative");
        }
        if (isEmpty()) {
            return target;
        }
        var from = normalize().names();
        var to = target.normalize().names();
        int common = 0;
        while (common < from.size() && common < to.size() && from.get(common).equals(to.get(common))) {
            common++;
        }
        var way = new ArrayList<String>();
        for (var name : from.subList(common, from.size())) {
            if (name.equals("..")) {
                throw new IllegalArgumentException(
                        "cannot compute a relative path from '" + this + "' to '" + other + "'");
            }
            way.add("..");
        }
        way.addAll(to.subList(common, to.size()));
        return with(false, way);
    }

    @Override
    public URI toUri() {
        try {
            return new URI(TreeProvider.SCHEME, null, toAbsolutePath().toString(), null);
        } catch (URISyntaxException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public TreePath toAbsolutePath() {
        return absolute ? this : with(true, names());
    }

    @Override
    public TreePath toRealPath(LinkOption... options) throws IOException {
        var place = files.lookup().existing(this, !List.of(options).contains(LinkOption.NOFOLLOW_LINKS));
        return of(files, "/" + place.path());
    }

    @Override
    public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers)
            throws IOException {
        if (watcher instanceof TreeWatcher own) {
            return own.register(this, List.of(events));
        }
        throw new ProviderMismatchException("the watch service must belong to the cluster file system");
    }

    @Override
    public int compareTo(Path other) {
        return toString().compareTo(((TreePath) other).toString());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TreePath path
                && path.files == files
                && path.absolute == absolute
                && path.names.equals(names);
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    @Override
    public String toString() {
        return (absolute ? "/" : "") + String.join("/", names);
    }
}
