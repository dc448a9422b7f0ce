/**
 * This node's history of the cluster file system: changes with author and time, differences between versions, and
 * restore.
 *
 * <p>A version is named by its number, and {@code now} is the newest. If synchronization replaces a copy with changes
 * that the other nodes never received, that copy is kept as a snapshot, whose name can be used as a version. Paths are
 * those of {@link org.quorate.tree}. Services are thread safe; any call may read from disk.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.history;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
