/** Defines the plugins that run virtual machines and containers. See {@link org.quorate.spi.guest.GuestRuntime}. */
@Export
@Version("1.2.0")
@NullMarked
package org.quorate.spi.guest;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
