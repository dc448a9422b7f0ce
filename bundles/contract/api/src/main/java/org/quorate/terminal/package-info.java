/** Connects the terminal of a remote user to the shell of a node. */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.terminal;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
