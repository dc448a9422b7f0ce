/** Runs containers with LXC. */
@NullMarked
package org.quorate.guest.lxc;

import org.jspecify.annotations.NullMarked;
