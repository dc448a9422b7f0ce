/**
 * The tree of configuration files that all nodes share: pmxcfs's job.
 *
 * <p>Paths have components separated by one slash and no leading slash; the root is the empty path. Reads are answered
 * from this node's memory, which may be a moment behind that of others; {@link org.quorate.tree.ClusterTree#sync} catches
 * up. A change is ordered by the ring and applied on all members in the same order; its result comes when it is applied
 * here, is on disk here, and has reached all members. Thread safe.
 */
@Export
@Version("1.5.0")
@NullMarked
package org.quorate.tree;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
