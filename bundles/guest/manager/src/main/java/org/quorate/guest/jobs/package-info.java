/** Runs the backup jobs of {@code jobs.cfg}, and records their results in the cluster file system. */
@NullMarked
package org.quorate.guest.jobs;

import org.jspecify.annotations.NullMarked;
