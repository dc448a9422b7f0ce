/**
 * Brings the {@code corosync.conf} of a node up to date outside the ring, which a node with an outdated file cannot join. The design is
 * in {@code docs/design/catching-up.md}.
 *
 * <p>Exported for the launcher and the ring's bundle; not a contract.
 */
@Export(attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.config.catchup;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
