/**
 * Fencing ensures that a node has stopped before its resources are recovered elsewhere.
 *
 * <p>{@code ha/fence.cfg} in the cluster file system assigns devices to nodes. Only a quorate partition fences. A node
 * counts as off only after its device has confirmed that in a status query, or after it must have self-fenced. Services
 * are thread safe. Calls wait for devices, so make them on threads that may block.
 */
@Export
@Version("1.2.0")
@NullMarked
package org.quorate.fence;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
