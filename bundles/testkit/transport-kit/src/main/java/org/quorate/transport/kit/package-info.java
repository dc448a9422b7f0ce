/**
 * Provides contract tests for transports. To test a transport, extend
 * {@link org.quorate.transport.kit.TransportContract}. Three nodes take turns on the test thread, using private
 * loopback addresses.
 */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.transport.kit;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
