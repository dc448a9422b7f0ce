/**
 * What takes part in the count of the votes without counting them: reasons why a node must not vote, and quorum devices.
 *
 * <p>Services of this package are looked for by whoever counts; they may come and go at any time.
 */
@Export
@Version("1.2.0")
@NullMarked
package org.quorate.spi.quorum;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
