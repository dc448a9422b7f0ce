/**
 * Agents that switch nodes: by their power supply, their service processor, or what connects them to storage and network.
 *
 * <p>An agent is a service with the property {@link org.quorate.spi.fence.FenceAgent#NAME}. It knows one kind of device and no
 * node: parameters say which device, and which outlet of it. Names, parameters and actions are those of the fence agents API, so that a
 * configuration works with the program of that name, too.
 */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.spi.fence;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
