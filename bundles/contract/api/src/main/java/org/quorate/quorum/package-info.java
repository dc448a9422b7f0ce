/**
 * Provides the vote tally of the current ring and reports whether the ring is quorate.
 *
 * <p>Check {@link org.quorate.quorum.Quorum} before any action that must happen at most once in the cluster. The rules
 * for two nodes, waiting for all nodes and ties follow corosync's {@code votequorum(5)}. Values are immutable.
 * Listeners are called on the ring thread, in ring order, without locks held, and must not block.
 */
@Export
@Version("1.5.0")
@NullMarked
package org.quorate.quorum;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
