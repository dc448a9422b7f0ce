/** Proxmox VE file formats. */
@NullMarked
package org.quorate.pve.formats;

import org.jspecify.annotations.NullMarked;
