/** Reports the state of the quorum disk. Values are immutable. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.quorum.qdisk;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
