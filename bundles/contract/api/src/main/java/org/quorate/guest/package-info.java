/** Virtual machines and containers. Front ends call {@link org.quorate.guest.Guests} and {@link org.quorate.guest.Migrations}. */
@Export
@Version("1.2.0")
@NullMarked
package org.quorate.guest;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
