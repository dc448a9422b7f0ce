/** {@code quorate doctor} on a host that runs corosync and pmxcfs. It only reads, and starts no node. */
@NullMarked
package org.quorate.cli.originals;

import org.jspecify.annotations.NullMarked;
