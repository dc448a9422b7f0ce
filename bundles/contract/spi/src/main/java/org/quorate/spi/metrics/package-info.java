/** Lets plugins and features add metrics, without a dependency on a metrics library. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.metrics;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
