/**
 * What the tree was, on this node: who changed what and when, the differences between two versions, and the way back.
 *
 * <p>A version is named by its number; {@code now} is the newest. A tree that was replaced by that of other nodes and had
 * changes that they never got is kept as a snapshot with a name of its own, which counts wherever a number does. Paths are
 * those of {@link org.quorate.tree}. Thread safe; every call may read from disk.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.history;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
