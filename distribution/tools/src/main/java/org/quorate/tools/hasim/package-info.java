/**
 * {@code quorate ha-sim}: runs a scenario through the production HA controllers, one per node, in virtual time.
 *
 * <p>Only the surroundings are simulated: machines, membership, the cluster file system and the guests. Everything runs on one thread
 * and without randomness, so a scenario always has the same result.
 */
@NullMarked
package org.quorate.tools.hasim;

import org.jspecify.annotations.NullMarked;
