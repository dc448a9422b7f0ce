/**
 * Runs the production HA and fencing cores on simulated machines, on top of the production ring, vote and replica cores. {@link
 * org.quorate.simulator.ha.HaSimulator} is the entry point.
 */
@NullMarked
package org.quorate.simulator.ha;

import org.jspecify.annotations.NullMarked;
