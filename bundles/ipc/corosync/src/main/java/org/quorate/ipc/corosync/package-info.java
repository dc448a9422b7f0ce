/** The services of corosync's client libraries. Numbers in the sessions are the IDs, sizes and offsets of their messages. */
@NullMarked
package org.quorate.ipc.corosync;

import org.jspecify.annotations.NullMarked;
