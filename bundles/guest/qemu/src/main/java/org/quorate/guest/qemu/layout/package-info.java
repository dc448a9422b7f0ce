/** Records which hardware layout each VM of the cluster has. */
@NullMarked
package org.quorate.guest.qemu.layout;

import org.jspecify.annotations.NullMarked;
