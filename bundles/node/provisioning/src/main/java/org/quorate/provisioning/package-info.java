/** Typed requests to create, join and leave a cluster. A bundle passes them to a worker process with {@code RequestCodec}. */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.provisioning;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
