/**
 * Extension point for watchdogs, which reset this machine when HA cannot stop its services in time.
 *
 * <p>A provider is a service with the property {@link org.quorate.spi.watchdog.WatchdogProvider#TYPE}. Other nodes start
 * this node's services on the assumption that the reset has happened, so it must not depend on the node process.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.spi.watchdog;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
