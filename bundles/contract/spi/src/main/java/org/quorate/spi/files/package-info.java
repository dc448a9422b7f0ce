/** The extension point for checks of configuration files. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.files;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
