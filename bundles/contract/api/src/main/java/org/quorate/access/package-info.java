/**
 * Authentication and authorization: users, privileges, tickets, API tokens, join tokens and node certificates. All data
 * is stored in the cluster file system, with the file names and formats of Proxmox VE.
 */
@Export
@Version("1.3.0")
@NullMarked
package org.quorate.access;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
