/**
 * The extension point for transports, which carry datagrams between the configured nodes. As with UDP, delivery is
 * unordered and unreliable.
 *
 * <p>A session is confined to one I/O thread, except for the methods that state otherwise. For a built-in transport that
 * is the ring thread; a session of a plugin has a thread of its own unless it uses {@link
 * org.quorate.spi.transport.SharedSockets shared sockets}. {@code totem.transport}
 * selects the transport: the highest-ranked service whose property {@value org.quorate.spi.transport.Transport#NAME}
 * has that value is used.
 */
@Export
@Version("1.4.0")
@NullMarked
package org.quorate.spi.transport;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
