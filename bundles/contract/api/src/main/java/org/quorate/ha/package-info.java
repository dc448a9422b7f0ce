/**
 * Services that run on one node of the cluster, and on another when that one dies.
 *
 * <p>What there is to run says {@code ha/resources.cfg} in the tree. A service moves from a node that is out of reach only after that was
 * fenced. Values are immutable, calls thread safe.
 */
@Export
@Version("1.2.0")
@NullMarked
package org.quorate.ha;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
