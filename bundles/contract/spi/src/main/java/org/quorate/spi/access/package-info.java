/**
 * Extension point for realms of {@code domains.cfg} whose passwords are stored outside the cluster file system.
 * Services of this package may be registered and unregistered at any time.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.access;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
