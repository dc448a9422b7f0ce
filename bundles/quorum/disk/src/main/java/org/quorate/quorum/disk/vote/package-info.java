/** Runs the protocol of the quorum disk on a block device, and adds or removes that disk. */
@NullMarked
package org.quorate.quorum.disk.vote;

import org.jspecify.annotations.NullMarked;
