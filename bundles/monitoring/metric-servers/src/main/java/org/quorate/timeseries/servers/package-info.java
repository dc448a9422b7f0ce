/** The routes and commands that edit {@code status.cfg}. */
@NullMarked
package org.quorate.timeseries.servers;

import org.jspecify.annotations.NullMarked;
