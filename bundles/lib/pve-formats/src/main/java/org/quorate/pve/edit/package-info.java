/** Reads and changes configuration files for an operation: {@code digest}, {@code delete} and the resulting errors. Also checks the firewall files of a starting guest. */
@Export(attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.pve.edit;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
