/**
 * Decides which partition gets the vote of the quorum disk. This core has no I/O, threads or clocks; see {@code
 * docs/design/quorum-disk.md}.
 *
 * <p>Exported for the simulator; not API.
 */
@Export(substitution = Substitution.NOIMPORT, attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.quorum.disk.lease;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.bundle.Export.Substitution;
import org.osgi.annotation.versioning.Version;
