/** The packet filter for nodes and guests. See {@link org.quorate.filter.Firewall}. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.filter;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
