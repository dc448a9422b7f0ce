/** The JSON of pmxcfs, for its generated files and its socket. */
@Export(attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.status.json;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
