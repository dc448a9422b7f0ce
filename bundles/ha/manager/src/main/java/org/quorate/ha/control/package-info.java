/**
 * The HA logic of one node, without I/O, threads or clocks of its own. {@link org.quorate.ha.control.Controller} is the entry point. It
 * reaches the outside through the interfaces in {@link org.quorate.ha.control.Ports}, which the node and the simulator both implement.
 *
 * <p>Exported for the simulator only; not a contract.
 */
@Export(substitution = Substitution.NOIMPORT, attribute = "x-internal:=true")
@Version("1.1.0")
@NullMarked
package org.quorate.ha.control;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.bundle.Export.Substitution;
import org.osgi.annotation.versioning.Version;
