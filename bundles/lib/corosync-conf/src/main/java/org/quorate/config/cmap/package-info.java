/** The keys of {@code cmap_keys(8)}, for {@code corosync-cmapctl} and the {@code cmap} socket. */
@Export(attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.config.cmap;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
