/** Runs the lease protocol of the quorum disk and the vote tally on a simulated disk, with modelled rings. */
@NullMarked
package org.quorate.simulator.disk;

import org.jspecify.annotations.NullMarked;
