/** Authenticated byte streams between two nodes, for data that is too large for the ring. See {@link org.quorate.peer.Peers}. */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.peer;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
