/** Installs, lists and removes plugins on all nodes. See {@link org.quorate.plugin.Plugins}. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.plugin;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
