/** The results of health checks, for this node and for the cluster. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.health;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
