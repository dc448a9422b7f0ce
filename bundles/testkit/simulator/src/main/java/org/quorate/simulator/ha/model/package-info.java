/**
 * A simulated machine, the node's process on it, and its HA files. {@code quorate simulate --ha} and plugin simulations run them on the
 * production ring with random faults. {@code quorate ha-sim} runs them on an ideal network with scripted faults.
 */
@NullMarked
package org.quorate.simulator.ha.model;

import org.jspecify.annotations.NullMarked;
