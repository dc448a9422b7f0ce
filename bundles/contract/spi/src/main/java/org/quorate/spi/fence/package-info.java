/**
 * Extension point for fence agents, which control a node's power supply, its BMC, or its access to storage and network.
 *
 * <p>An agent is a service with the property {@link org.quorate.spi.fence.FenceAgent#NAME}. It handles one type of
 * device and has no knowledge of nodes: parameters select the device and its outlet. Names, parameters and actions
 * follow the fence agents API, so a configuration also works with the external agent of the same name.
 */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.spi.fence;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
