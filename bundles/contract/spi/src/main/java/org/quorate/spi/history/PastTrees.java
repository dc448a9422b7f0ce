package org.quorate.spi.history;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Provides past versions as one directory with a subdirectory per version. An OSGi service; the cluster file system
 * exposes the directory under a name that it chooses.
 *
 * <p>The provider assigns inodes from 1 to {@link #MAX_INODE}; 0 is the top directory. Implementations must be thread
 * safe and return within milliseconds.
 */
@ConsumerType
public interface PastTrees {
    /** The maximum inode number. */
    long MAX_INODE = (1L << 62) - 2;

    /** Returns the entry with this inode, if it is still retained. */
    Optional<PastEntry> entry(long inode);

    /** Looks up a child of a directory. A directory may have children that {@link #list} omits. */
    Optional<PastEntry> child(long parent, String name);

    /** Returns the children of a directory, sorted by name. */
    List<PastEntry> list(long inode);

    /** Returns the content of a file, if it is still retained. */
    Optional<byte[]> content(long inode);
}
