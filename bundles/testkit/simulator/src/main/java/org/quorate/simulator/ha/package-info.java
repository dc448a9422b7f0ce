/**
 * Runs the production HA and fencing cores on simulated machines. Membership, quorum and replication are models here; the other
 * packages of the simulator test their real cores. {@link org.quorate.simulator.ha.HaSimulator} is the entry point.
 */
@NullMarked
package org.quorate.simulator.ha;

import org.jspecify.annotations.NullMarked;
