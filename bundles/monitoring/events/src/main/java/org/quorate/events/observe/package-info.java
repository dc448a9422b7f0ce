/** Derives events from successive snapshots of the node's state. A core: no I/O, threads or clocks. */
@NullMarked
package org.quorate.events.observe;

import org.jspecify.annotations.NullMarked;
