/** The extension point for health checks. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.health;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
