/**
 * Checks whether the network is fit for a cluster, by measuring each pair of nodes on each link and evaluating the
 * results.
 *
 * <p>Replaces {@code ping} and {@code omping} in the preparation of a Proxmox VE cluster and applies the same criteria:
 * round trips below 5 ms, packet loss below 1% at 1000 packets per second, and multicast still working after 10
 * minutes. Values are immutable.
 */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.netcheck;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
