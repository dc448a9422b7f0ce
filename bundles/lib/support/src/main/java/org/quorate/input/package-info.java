/** Limits the input that Quorate's own bundles and programs hold in memory, and describes input and I/O errors in messages. */
@Export(attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.input;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
