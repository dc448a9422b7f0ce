/**
 * Defines runtimes for the resources that HA manages, such as programs, units and machines.
 *
 * <p>A runtime is a service with the property {@link org.quorate.spi.ha.ResourceRuntime#TYPE}. It handles one type of
 * resource and is unaware of the cluster. The caller guarantees that the resource is not running on another node.
 */
@Export
@Version("1.3.0")
@NullMarked
package org.quorate.spi.ha;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
