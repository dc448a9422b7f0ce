/** The extension point for references to the name of a node. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.rename;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
