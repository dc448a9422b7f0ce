/**
 * Fence agents that are programs: those of the fence-agents project, and whatever keeps to their API.
 *
 * <p>Parameters go to a program on its standard input, where no other user sees them, and the action always goes first: an agent that is
 * not told one reboots. Each run has its own process, which is ended with all that it started when its time is over.
 */
@NullMarked
package org.quorate.fence.exec;

import org.jspecify.annotations.NullMarked;
