/**
 * Keeps a sick member from stopping the ring; see {@code docs/design/quarantine.md}. No I/O, threads or clocks; used by one thread.
 */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.totem.quarantine;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
