/** Reads consistent snapshots and dirty bitmaps of VM disks, and writes their replicas. */
@NullMarked
package org.quorate.guest.qemu.replication;

import org.jspecify.annotations.NullMarked;
