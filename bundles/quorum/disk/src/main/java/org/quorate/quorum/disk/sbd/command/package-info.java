/** Shell commands for SBD devices. */
@NullMarked
package org.quorate.quorum.disk.sbd.command;

import org.jspecify.annotations.NullMarked;
