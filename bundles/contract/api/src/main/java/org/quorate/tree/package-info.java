/**
 * The cluster file system: the configuration files that all nodes share, as with pmxcfs.
 *
 * <p>Path components are separated by one slash, without a leading slash; the root is the empty path. Reads are served
 * from this node's memory, which can lag behind other nodes; {@link org.quorate.tree.ClusterTree#sync} catches up. The
 * ring orders the changes, and all members apply them in that order. A change is acknowledged once it is applied and on
 * disk on this node and on a quorum, and has reached all members. Empty and temporary files, and the release and renewal
 * of a lock, are {@linkplain org.quorate.tree.ClusterTree#fsync stored later}. The services are thread safe.
 */
@Export
@Version("1.7.0")
@NullMarked
package org.quorate.tree;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
