/**
 * Decides which of two machines with the same node ID and addresses may run the node; see {@code docs/design/clones.md}. No I/O, threads
 * or clocks; used by one thread.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.totem.identity;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
