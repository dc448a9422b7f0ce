/**
 * Exposes the state of the ring: its members, its phase and its links.
 *
 * <p>Values are immutable snapshots and can be requested from any thread. The terms are those of the Totem protocol
 * (Amir et al., TOCS 13:4, 1995) as corosync uses them.
 */
@Export
@Version("1.4.0")
@NullMarked
package org.quorate.ring;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
