/** Decides when a guest's backup is due, and when it is overdue. Times are seconds since the epoch. Uses no I/O, threads or clocks. */
@NullMarked
package org.quorate.guest.jobs.core;

import org.jspecify.annotations.NullMarked;
