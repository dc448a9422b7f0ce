package org.quorate.clusterfs.nio;

import java.nio.file.ClosedFileSystemException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.tree.ClusterTree;

/** The tree of this node as a file system. It is there as long as its tree is; who uses it cannot close it. */
@Component(service = FileSystem.class, property = "scheme=" + TreeProvider.SCHEME)
public final class TreeFileSystem extends FileSystem {
    private final ClusterTree tree;
    private final TreeEvents events;
    private final TreeProvider provider = new TreeProvider(this);
    private volatile boolean open = true;

    /** Made by the component runtime. */
    @Activate
    public TreeFileSystem(@Reference ClusterTree tree, @Reference TreeEvents events) {
        this.tree = tree;
        this.events = events;
    }

    /** Its tree goes. Whoever waits for changes is told. */
    @Deactivate
    void end() {
        open = false;
        events.allChanged();
    }

    ClusterTree tree() {
        if (!open) {
            throw new ClosedFileSystemException();
        }
        return tree;
    }

    Lookup lookup() {
        return new Lookup(tree());
    }

    @Override
    public TreeProvider provider() {
        return provider;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException("the cluster file system cannot be closed; it closes with its service");
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return List.of(new TreeFileStore(tree()));
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return AttributeNames.VIEWS;
    }

    @Override
    public Path getPath(String first, String... more) {
        var text = new StringBuilder(first);
        for (var part : more) {
            text.append(text.isEmpty() || part.isEmpty() ? "" : "/").append(part);
        }
        return TreePath.of(this, text.toString());
    }

    @Override
    public PathMatcher getPathMatcher(String syntaxAndPattern) {
        int colon = syntaxAndPattern.indexOf(':');
        var syntax = syntaxAndPattern.substring(0, Math.max(colon, 0));
        var text = syntaxAndPattern.substring(colon + 1);
        var pattern = switch (syntax) {
            case "glob" -> Pattern.compile(Glob.regex(text), Pattern.DOTALL);
            case "regex" -> Pattern.compile(text);
            case "" -> throw new IllegalArgumentException("'" + syntaxAndPattern + "' must begin with glob: or regex:");
            default -> throw new UnsupportedOperationException("unknown syntax '" + syntax + "'; use glob or regex");
        };
        return path -> pattern.matcher(path.toString()).matches();
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        return new Owners();
    }

    @Override
    public WatchService newWatchService() {
        return new TreeWatcher(this, events);
    }
}
