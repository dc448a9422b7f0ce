/** Votes and fences through a shared block device. */
@NullMarked
package org.quorate.quorum.disk;

import org.jspecify.annotations.NullMarked;
