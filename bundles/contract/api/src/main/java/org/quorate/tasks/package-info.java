/** Long-running operations of a node, named and listed as in Proxmox VE. See {@link org.quorate.tasks.Tasks}. */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.tasks;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
