/**
 * Describes the installation of a node: its name and the directories that hold its files.
 *
 * <p>All values are immutable and can be read from any thread.
 */
@Export
@Version("1.3.0")
@NullMarked
package org.quorate.node;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
