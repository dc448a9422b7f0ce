/** Simulates a copy of a node that is switched on in the same network, with the ARP caches that both machines compete for. */
@NullMarked
package org.quorate.simulator.clone;

import org.jspecify.annotations.NullMarked;
