/** Runs virtual machines with QEMU. */
@NullMarked
package org.quorate.guest.qemu;

import org.jspecify.annotations.NullMarked;
