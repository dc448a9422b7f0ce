/** Derives series from the services of the node. */
@NullMarked
package org.quorate.metrics.sources;

import org.jspecify.annotations.NullMarked;
