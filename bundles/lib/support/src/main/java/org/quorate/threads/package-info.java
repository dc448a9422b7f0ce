/** Handles failures in the background threads and scheduled tasks of Quorate's own bundles. */
@Export(attribute = "x-internal:=true")
@Version("1.1.0")
@NullMarked
package org.quorate.threads;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
