/** Poison-pill fencing through a shared block device, in the on-disk format of SBD. */
@NullMarked
package org.quorate.quorum.disk.sbd;

import org.jspecify.annotations.NullMarked;
