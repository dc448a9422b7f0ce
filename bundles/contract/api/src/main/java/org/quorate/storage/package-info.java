/** Storage and its volumes, as one node sees them. See {@link org.quorate.storage.Volumes}. */
@Export
@Version("1.2.0")
@NullMarked
package org.quorate.storage;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
