/**
 * The load generator: shell commands for {@code quorate bench}, which an operator can also run on any cluster. The
 * bundle has a lazy activation policy, so nothing here may be an immediate component or a service that others fetch
 * eagerly.
 *
 * <p>The nodes of a run join one {@link org.quorate.bench.BenchGroup}, start when all are present and leave when all have
 * finished. Commands run on Gogo threads; deliveries are counted on the group's delivery thread. The method is that of
 * the usual CPG benchmarks: count deliveries in a window after a warm-up, and keep one message outstanding for
 * latency.
 */
@NullMarked
package org.quorate.bench;

import org.jspecify.annotations.NullMarked;
