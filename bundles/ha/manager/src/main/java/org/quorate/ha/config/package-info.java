/**
 * Interprets {@code ha/resources.cfg}, {@code ha/rules.cfg} and {@code ha/groups.cfg}, which have the formats of Proxmox VE.
 *
 * <p>An error affects only its own section. Dropping that section could stop a service or lift a restriction, so the services concerned stay
 * where they are.
 *
 * <p>Exported for the simulator only; not a contract.
 */
@Export(substitution = Substitution.NOIMPORT, attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.ha.config;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.bundle.Export.Substitution;
import org.osgi.annotation.versioning.Version;
