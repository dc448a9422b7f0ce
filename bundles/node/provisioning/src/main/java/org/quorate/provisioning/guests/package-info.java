/**
 * Decides what a standalone node brings into a cluster with its guests, and imports it. Only {@code GuestImport} performs I/O.
 *
 * <p>Exported for the cluster operations only; not a contract.
 */
@Export(substitution = Substitution.NOIMPORT, attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.provisioning.guests;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.bundle.Export.Substitution;
import org.osgi.annotation.versioning.Version;
