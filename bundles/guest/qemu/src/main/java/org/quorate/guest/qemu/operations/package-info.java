/** Declares the routes and commands of cloud-init and of the guest agent. */
@NullMarked
package org.quorate.guest.qemu.operations;

import org.jspecify.annotations.NullMarked;
