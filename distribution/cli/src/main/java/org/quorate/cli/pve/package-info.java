/** Proxmox VE's programs whose subcommands are commands of the node's shell, such as {@code qm} and {@code pct}. */
@NullMarked
package org.quorate.cli.pve;

import org.jspecify.annotations.NullMarked;
