/** The state that the launcher and the built-in bundles share; see {@code docs/design/startup.md}. */
@Export(attribute = "x-internal:=true")
@Version("1.1.0")
@NullMarked
package org.quorate.node.lifecycle;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
