/** Copies local disks to other nodes on a schedule. */
@NullMarked
package org.quorate.storage.replication;

import org.jspecify.annotations.NullMarked;
