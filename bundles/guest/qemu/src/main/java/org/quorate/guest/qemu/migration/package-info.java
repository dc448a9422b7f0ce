/** Transfers running virtual machines with QEMU's migration and disk mirrors. */
@NullMarked
package org.quorate.guest.qemu.migration;

import org.jspecify.annotations.NullMarked;
