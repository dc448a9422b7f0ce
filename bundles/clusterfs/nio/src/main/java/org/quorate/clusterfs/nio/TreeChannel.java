package org.quorate.clusterfs.nio;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/**
 * An open file, by the rules of the mount: each write is one change of the cluster and is made when it returns; a read sees
 * what this node has applied; a file that was opened to be emptied is not, until the first write replaces its content or it
 * is closed. It stays the same file when it is renamed, and who has it open reads it to its end when it was removed.
 */
final class TreeChannel implements SeekableByteChannel {
    private final TreePath path;
    private final long inode;
    private final boolean reads;
    private final boolean writes;
    private final boolean appends;
    private final boolean removedAtClose;

    private byte[] content;

    /** The entry as it was just before {@link #content} was copied. */
    private TreeEntry copied;

    private boolean toBeEmptied;
    private boolean emptiedAtClose = true;
    private long position;
    private boolean open = true;

    TreeChannel(TreePath path, TreeEntry entry, Set<? extends OpenOption> options) throws IOException {
        this.path = path;
        inode = entry.inode();
        copied = entry;
        appends = options.contains(StandardOpenOption.APPEND);
        writes = appends || options.contains(StandardOpenOption.WRITE);
        reads = !writes || options.contains(StandardOpenOption.READ);
        removedAtClose = options.contains(StandardOpenOption.DELETE_ON_CLOSE);
        toBeEmptied = writes && options.contains(StandardOpenOption.TRUNCATE_EXISTING) && entry.size() > 0;
        try {
            content = tree().content(inode);
        } catch (TreeException e) {
            throw Refusals.of(e, path, null);
        }
    }

    private ClusterTree tree() {
        return path.getFileSystem().tree();
    }

    /** Files that the node makes are of the moment at which they were opened. */
    private byte[] latest() {
        if (toBeEmptied) {
            return new byte[0];
        }
        var entry = inode >= 0 ? tree().entry(inode).orElse(copied) : copied;
        if (!entry.equals(copied)) {
            try {
                content = tree().content(inode);
                copied = entry;
            } catch (TreeException removed) {
                return content;
            }
        }
        return content;
    }

    private String place() throws IOException {
        return tree().path(inode).orElseThrow(() -> new NoSuchFileException(path.toString()));
    }

    private void checkOpen() throws IOException {
        if (!open) {
            throw new ClosedChannelException();
        }
    }

    private void checkWritable() throws IOException {
        checkOpen();
        if (!writes) {
            throw new NonWritableChannelException();
        }
    }

    @Override
    public synchronized int read(ByteBuffer target) throws IOException {
        checkOpen();
        if (!reads) {
            throw new NonReadableChannelException();
        }
        var all = latest();
        if (position >= all.length) {
            return -1;
        }
        int length = (int) Math.min(target.remaining(), all.length - position);
        target.put(all, (int) position, length);
        position += length;
        return length;
    }

    @Override
    public synchronized int write(ByteBuffer source) throws IOException {
        checkWritable();
        int length = source.remaining();
        if (length == 0) {
            return 0;
        }
        long offset = appends ? size() : position;
        try {
            if (offset + length > tree().maxFileBytes()) {
                throw Refusals.of(TreeError.EFBIG, path);
            }
            var data = new byte[length];
            source.duplicate().get(data);
            if (toBeEmptied) {
                replace(data, (int) offset);
            } else {
                Refusals.await(tree().write(place(), offset, data), path, null);
            }
        } catch (IOException refused) {
            emptiedAtClose = false; // what could not be replaced stays
            throw refused;
        }
        source.position(source.limit());
        position = offset + length;
        return length;
    }

    /** Nobody sees the file empty; where it becomes shorter it is cut first, so that the old never stands behind the new. */
    private void replace(byte[] data, int offset) throws IOException {
        var whole = new byte[offset + data.length];
        System.arraycopy(data, 0, whole, offset, data.length);
        if (tree().entry(inode).map(TreeEntry::size).orElse(0) > whole.length) {
            Refusals.await(tree().truncate(place(), whole.length), path, null);
        }
        Refusals.await(tree().write(place(), 0, whole), path, null);
        toBeEmptied = false;
    }

    @Override
    public synchronized long position() throws IOException {
        checkOpen();
        return position;
    }

    @Override
    public synchronized SeekableByteChannel position(long newPosition) throws IOException {
        checkOpen();
        if (newPosition < 0) {
            throw new IllegalArgumentException("position " + newPosition);
        }
        position = newPosition;
        return this;
    }

    @Override
    public synchronized long size() throws IOException {
        checkOpen();
        return latest().length;
    }

    @Override
    public synchronized SeekableByteChannel truncate(long size) throws IOException {
        checkWritable();
        if (size < 0) {
            throw new IllegalArgumentException("size " + size);
        }
        if (size < size()) {
            Refusals.await(tree().truncate(place(), size), path, null);
        }
        position = Math.min(position, size);
        return this;
    }

    @Override
    public synchronized boolean isOpen() {
        return open;
    }

    @Override
    public synchronized void close() throws IOException {
        if (!open) {
            return;
        }
        open = false;
        var place = path.getFileSystem().isOpen() ? tree().path(inode) : Optional.<String>empty();
        if (place.isEmpty()) {
            return; // the file or the tree went meanwhile: there is nothing to be done to it
        }
        if (removedAtClose) {
            Refusals.await(tree().delete(place.get()), path, null);
        } else if (toBeEmptied && emptiedAtClose) {
            Refusals.await(tree().truncate(place.get(), 0), path, null);
        }
    }
}
