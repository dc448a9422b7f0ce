/**
 * Who runs what, as functions of what is known: no threads, clocks or files.
 *
 * <p>Two things are in the tree, and all nodes see them in one order. The {@link org.quorate.ha.manager.Plan} says where each service is to be; one
 * node makes it, the master. A {@link org.quorate.ha.manager.Claim} says that a node may run a service: each node makes its own, and only
 * the oldest of a service counts. So a service runs once even if two nodes take themselves for the master, or an old plan comes
 * late: a plan only says who is to ask.
 *
 * <p>A claim ends when its node has stopped the service, when that node has booted anew, or when it was fenced.
 *
 * <p>Exported for the simulator only; not a contract.
 */
@Export(substitution = Substitution.NOIMPORT, attribute = "x-internal:=true")
@Version("1.1.0")
@NullMarked
package org.quorate.ha.manager;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.bundle.Export.Substitution;
import org.osgi.annotation.versioning.Version;
