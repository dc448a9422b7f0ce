/**
 * The decisions of fencing, without I/O, threads or clocks: whether a node may be fenced, which device is called next, and when the
 * node counts as off.
 *
 * <p>Exported for the simulator only; not a contract.
 */
@Export(substitution = Substitution.NOIMPORT, attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.fence.sequence;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.bundle.Export.Substitution;
import org.osgi.annotation.versioning.Version;
