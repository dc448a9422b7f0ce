/**
 * Runtimes of what high availability keeps running: programs, units, machines.
 *
 * <p>A runtime is a service with the property {@link org.quorate.spi.ha.ResourceRuntime#TYPE}. It knows one kind of resources and nothing of
 * the cluster: whoever calls it has seen to it that the resource runs nowhere else.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.ha;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
