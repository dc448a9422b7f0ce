/**
 * The past of the tree: who keeps it is told of each step of this node's replica, and can show trees of the past.
 *
 * <p>Steps are told in the order in which they are applied. Values never change.
 * Files that exist only while a replacement is on its way are left out of everything.
 */
@Export
@Version("2.1.0")
@NullMarked
package org.quorate.spi.history;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
