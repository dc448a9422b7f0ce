/**
 * Defines inputs to the vote tally: reasons why a node must not vote, and quorum devices.
 *
 * <p>The quorum provider tracks the services of this package. They can be registered and unregistered at any time.
 */
@Export
@Version("1.3.0")
@NullMarked
package org.quorate.spi.quorum;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
