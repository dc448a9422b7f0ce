/** Calls plugin code so that an error, a null result or a call that never returns stays inside the plugin. */
@Export(attribute = "x-internal:=true")
@Version("1.2.0")
@NullMarked
package org.quorate.containment;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
