package org.quorate.tree;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A whiteboard service that is notified of every changed entry, for example to invalidate a cache. To follow one path,
 * use {@link ClusterTree#watch} instead. Methods are called on an internal thread, in the order of the changes, and
 * must not block. A plugin's listener has a thread of its own, and may be called after the change is acknowledged.
 */
@ConsumerType
public interface TreeListener {
    /** Reports that the content or the attributes of an entry have changed. */
    void changed(long inode);

    /** Reports that a name was added to or removed from a directory. */
    void nameChanged(long parentInode, String name);

    /** Reports that any entry may have changed: the replica was resynchronized, or quorum was gained or lost. */
    void allChanged();
}
