/** Options of the node that several bundles depend on. */
@Export(attribute = "x-internal:=true")
@Version("1.1.0")
@NullMarked
package org.quorate.node.mode;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
