/**
 * Makes certain that a node cannot act: what ran there may run elsewhere only after that.
 *
 * <p>Which devices switch which node says {@code ha/fence.cfg} in the tree. Only a quorate partition switches nodes, and counts one as
 * off only when its device was asked afterwards and said so, or when it must have ended by itself. Thread safe; calls wait for devices, so they belong on threads that may.
 */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.fence;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
