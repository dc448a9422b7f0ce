/**
 * {@code ha/resources.cfg}: what high availability keeps running. The format is that of Proxmox VE.
 *
 * <p>A file with an error is not used at all: a service whose section cannot be read would else be stopped.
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
