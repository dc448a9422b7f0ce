/**
 * {@code quorate bench}: measures a cluster on this machine and compares it with a peer.
 *
 * <p>The nodes are ordinary processes, started as in the demo. The bundle {@code org.quorate.bench} generates the ring
 * load inside them. A live peer is another {@link org.quorate.tools.bench.BenchCluster}; measurements alternate between
 * the clusters so that noise affects both. Recorded results are only a rough guide. A run stops every process that it
 * started, even when interrupted.
 */
@NullMarked
package org.quorate.tools.bench;

import org.jspecify.annotations.NullMarked;
