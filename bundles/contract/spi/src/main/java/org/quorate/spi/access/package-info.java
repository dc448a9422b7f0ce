/**
 * Who else knows users: realms of {@code domains.cfg} whose passwords are not in the tree. Services of this package may come and go at any
 * time.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.access;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
