/** Sends measurements to the Graphite and InfluxDB servers of {@code status.cfg}. */
@NullMarked
package org.quorate.timeseries.export;

import org.jspecify.annotations.NullMarked;
