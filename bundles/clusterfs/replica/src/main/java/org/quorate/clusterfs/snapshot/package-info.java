/** Adapts a version of the replica to the API, for the node and for the test kit. */
@Export(attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.clusterfs.snapshot;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
