/** Defines the plugins that add storage types. See {@link org.quorate.spi.storage.StorageDriver}. */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.spi.storage;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
