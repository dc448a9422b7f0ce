/**
 * The tree as a {@link java.nio.file.FileSystem}, for programs in Java that need no mount.
 *
 * <p>Paths are found as the kernel finds them on the mount, and refusals are the exceptions that the JDK makes of the mount's
 * errors: both ways to the tree obey one set of rules, held by one set of tests. A change returns when it is made on this
 * node and on its disk; reads never leave the node. Thread safe.
 */
@NullMarked
package org.quorate.clusterfs.nio;

import org.jspecify.annotations.NullMarked;
