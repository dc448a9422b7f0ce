/** Generates the files of a cloud-init drive, and keeps a VM's instance ID stable. */
@NullMarked
package org.quorate.guest.qemu.cloudinit;

import org.jspecify.annotations.NullMarked;
