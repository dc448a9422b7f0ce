/**
 * Decides when a change is sent, committed, synced to disk and acknowledged.
 *
 * <p>The classes have no I/O, threads or clocks, and are not thread-safe unless they say so. The cluster file system service and the simulator
 * both run them.
 *
 * <p>Exported for the simulator only; not a contract.
 */
@Export(substitution = Substitution.NOIMPORT, attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.clusterfs.commit;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.bundle.Export.Substitution;
import org.osgi.annotation.versioning.Version;
