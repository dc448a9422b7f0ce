package org.quorate.spi.history;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Trees of the past, as one folder that has a folder for each. A service; the tree shows it under a name of its own.
 *
 * <p>Inodes are the provider's own: from 1 to {@link #MAX_INODE}, and 0 for the folder itself. Thread safe; answers come
 * within milliseconds.
 */
@ConsumerType
public interface PastTrees {
    /** The highest inode. */
    long MAX_INODE = (1L << 62) - 2;

    /** The entry with that inode, if it is still kept. */
    Optional<PastEntry> entry(long inode);

    /** The child of a folder, if there is one. Folders can have more children than they list. */
    Optional<PastEntry> child(long parent, String name);

    /** The children of a folder, by name. */
    List<PastEntry> list(long inode);

    /** The content of a file, if it is still kept. */
    Optional<byte[]> content(long inode);
}
