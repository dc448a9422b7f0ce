/**
 * Who may do what, and how machines and people are known: users and their privileges, tickets and tokens, tokens with which a machine may
 * join, and the certificates of the nodes. All of it is in files of the tree, named and written as in Proxmox VE.
 */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.access;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
