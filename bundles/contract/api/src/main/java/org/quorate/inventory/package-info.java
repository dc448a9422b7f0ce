/** The nodes, guests, storage, pools and network zones of the cluster. Results are snapshots of what this node knows. Metrics have the column names of Proxmox VE, such as {@code cpu} and {@code maxmem}; a value is a {@code Long}, a {@code Double}, or a {@code String} if it is not a plain decimal number. For anything on an offline node, only the capacities ({@code max*}) remain. */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.inventory;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
