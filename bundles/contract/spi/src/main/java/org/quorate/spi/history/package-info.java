/**
 * Extension point for the history of the cluster file system. A provider receives each step of this node's replica and
 * can expose past versions.
 *
 * <p>Steps are reported in the order in which they are applied. Values are immutable. Temporary files that exist only
 * during an atomic replacement are omitted everywhere.
 */
@Export
@Version("2.1.0")
@NullMarked
package org.quorate.spi.history;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
