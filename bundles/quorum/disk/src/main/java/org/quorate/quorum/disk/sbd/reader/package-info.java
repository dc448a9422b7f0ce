/** Reads this node's SBD mailbox, and feeds the watchdog for as long as it holds no poison pill. */
@NullMarked
package org.quorate.quorum.disk.sbd.reader;

import org.jspecify.annotations.NullMarked;
