package org.quorate.clusterfs.nio;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.spi.FileSystemProvider;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** What {@link java.nio.file.Files} asks for. There is one file system: that of the service. */
final class TreeProvider extends FileSystemProvider {
    static final String SCHEME = "quorate";

    /** Missing from all files while there is no quorum, for everybody. */
    private static final int OWNER_WRITES = 0200;

    private static final int OWNER_EXECUTES = 0100;

    private final TreeFileSystem files;

    TreeProvider(TreeFileSystem files) {
        this.files = files;
    }

    @Override
    public String getScheme() {
        return SCHEME;
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> env) {
        throw new UnsupportedOperationException("the cluster file system already exists; obtain it as an OSGi service");
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        if (!SCHEME.equalsIgnoreCase(uri.getScheme())) {
            throw new IllegalArgumentException("'" + uri + "' must begin with " + SCHEME + ":/");
        }
        return files;
    }

    @Override
    public Path getPath(URI uri) {
        return getFileSystem(uri).getPath(uri.getPath());
    }

    // ---- files

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        checkInitial(attributes);
        var own = TreePath.of(path);
        boolean appends = options.contains(StandardOpenOption.APPEND);
        if (appends
                && (options.contains(StandardOpenOption.READ)
                        || options.contains(StandardOpenOption.TRUNCATE_EXISTING))) {
            throw new IllegalArgumentException("APPEND cannot be combined with READ or TRUNCATE_EXISTING");
        }
        boolean writes = appends || options.contains(StandardOpenOption.WRITE);
        var entry = writes ? openToWrite(own, options) : existing(own, follows(options));
        if (entry.kind() == Kind.LINK) {
            throw new FileSystemException(own.toString(), null, "Too many levels of symbolic links");
        }
        if (entry.kind() == Kind.DIRECTORY) {
            throw Refusals.of(TreeError.EISDIR, own);
        }
        if (writes && (entry.mode() & OWNER_WRITES) == 0) {
            throw Refusals.of(TreeError.EACCES, own);
        }
        try {
            return new TreeChannel(own, entry, options);
        } catch (NoSuchFileException e) {
            if (options.contains(StandardOpenOption.CREATE_NEW)) {
                throw e;
            }
            return newByteChannel(path, options, attributes); // another file has taken its place since
        }
    }

    private TreeEntry openToWrite(TreePath path, Set<? extends OpenOption> options) throws IOException {
        boolean fresh = options.contains(StandardOpenOption.CREATE_NEW);
        var place = files.lookup().place(path, !fresh && follows(options));
        if (place.entry() != null && fresh) {
            throw new FileAlreadyExistsException(path.toString());
        }
        if (place.entry() == null && (fresh || options.contains(StandardOpenOption.CREATE))) {
            try {
                Refusals.await(files.tree().create(place.path()), path, null);
            } catch (FileAlreadyExistsException faster) {
                // Also told of a guest that has its configuration elsewhere: then there is still nothing here.
                if (fresh || files.lookup().place(path, true).entry() == null) {
                    throw faster;
                }
            }
        }
        return existing(path, follows(options));
    }

    private TreeEntry existing(TreePath path, boolean follow) throws IOException {
        return files.lookup().existing(path, follow).entry();
    }

    private static boolean follows(Set<? extends OpenOption> options) {
        return !options.contains(LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean follows(LinkOption... options) {
        return !List.of(options).contains(LinkOption.NOFOLLOW_LINKS);
    }

    /** The place decides on the mode, whatever is asked for. */
    private static void checkInitial(FileAttribute<?>... attributes) {
        for (var attribute : attributes) {
            if (!attribute.name().equals("posix:permissions")) {
                throw new UnsupportedOperationException(
                        "attribute '" + attribute.name() + "' cannot be set when a file is created");
            }
        }
    }

    @Override
    public OutputStream newOutputStream(Path path, OpenOption... options) throws IOException {
        var own = TreePath.of(path);
        var all = Arrays.asList(options);
        if (all.contains(StandardOpenOption.READ)) {
            throw new IllegalArgumentException("READ is not allowed for an output stream");
        }
        var set = new HashSet<>(all);
        if (all.isEmpty()) {
            set.addAll(List.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING));
        }
        set.add(StandardOpenOption.WRITE);
        return new WholeOutput(newByteChannel(own, set), files.tree().maxFileBytes());
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        var own = TreePath.of(directory);
        var entry = existing(own, true);
        if (entry.kind() != Kind.DIRECTORY) {
            throw new NotDirectoryException(own.toString());
        }
        try {
            var names = files.tree().list(entry.inode()).stream()
                    .map(TreeEntry::name)
                    .toList();
            return new Listing(own, names, filter);
        } catch (TreeException e) {
            throw Refusals.of(e, own, null);
        }
    }

    @Override
    public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        checkInitial(attributes);
        var own = TreePath.of(directory);
        var place = files.lookup().place(own, false);
        if (place.entry() != null) {
            throw new FileAlreadyExistsException(own.toString());
        }
        Refusals.await(files.tree().mkdir(place.path()), own, null);
    }

    @Override
    public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes) throws IOException {
        throw Refusals.of(TreeError.EPERM, link);
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        throw Refusals.of(TreeError.EPERM, link);
    }

    @Override
    public Path readSymbolicLink(Path link) throws IOException {
        var own = TreePath.of(link);
        var entry = existing(own, false);
        if (entry.kind() != Kind.LINK) {
            throw new NotLinkException(own.toString());
        }
        return files.getPath(files.lookup().target(entry, own));
    }

    @Override
    public void delete(Path path) throws IOException {
        var own = TreePath.of(path);
        Refusals.await(files.tree().delete(files.lookup().existing(own, false).path()), own, null);
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        new Transfer(files, TreePath.of(source), TreePath.of(target), Set.of(options)).copy();
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        new Transfer(files, TreePath.of(source), TreePath.of(target), Set.of(options)).move();
    }

    // ---- attributes

    @Override
    public boolean isSameFile(Path path, Path other) throws IOException {
        return path.equals(other)
                || other instanceof TreePath own
                        && existing(TreePath.of(path), true).inode()
                                == existing(own, true).inode();
    }

    @Override
    public boolean isHidden(Path path) {
        var name = path.getFileName();
        return name != null && name.toString().startsWith(".");
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        existing(TreePath.of(path), true);
        return new TreeFileStore(files.tree());
    }

    /** For root, as everybody in this process is: only what nobody may do is refused. */
    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        var own = TreePath.of(path);
        int mode = existing(own, true).mode();
        for (var wanted : modes) {
            int bit = switch (wanted) {
                case READ -> 0;
                case WRITE -> OWNER_WRITES;
                case EXECUTE -> OWNER_EXECUTES;
            };
            if ((mode & bit) != bit) {
                throw Refusals.of(TreeError.EACCES, own);
            }
        }
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        var own = TreePath.of(path);
        String name = null;
        if (type == BasicFileAttributeView.class) {
            name = "basic";
        } else if (type == FileOwnerAttributeView.class) {
            name = "owner";
        } else if (type == PosixFileAttributeView.class) {
            name = "posix";
        }
        return name == null ? null : type.cast(new TreeAttributeView(name, own, follows(options)));
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (type != BasicFileAttributes.class && type != PosixFileAttributes.class) {
            throw new UnsupportedOperationException(type.getName());
        }
        return type.cast(new TreeAttributes(existing(TreePath.of(path), follows(options))));
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) throws IOException {
        return AttributeNames.read(names, new TreeAttributes(existing(TreePath.of(path), follows(options))));
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) throws IOException {
        AttributeNames.set(name, value, new TreeAttributeView("posix", TreePath.of(path), follows(options)));
    }
}
