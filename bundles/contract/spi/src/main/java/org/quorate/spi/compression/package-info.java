/** The extension point for the compression models that {@code totem.knet_compression_model} selects. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.compression;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
