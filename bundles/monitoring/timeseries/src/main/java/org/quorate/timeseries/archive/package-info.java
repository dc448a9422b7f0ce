/** Keeps measurements in round-robin archives of a fixed size. */
@NullMarked
package org.quorate.timeseries.archive;

import org.jspecify.annotations.NullMarked;
