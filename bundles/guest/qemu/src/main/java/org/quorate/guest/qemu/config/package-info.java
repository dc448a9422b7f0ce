/** Checks the configuration of a VM and translates it into QEMU's arguments, without I/O. */
@NullMarked
package org.quorate.guest.qemu.config;

import org.jspecify.annotations.NullMarked;
