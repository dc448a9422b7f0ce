/** The fence agent that sends poison pills. */
@NullMarked
package org.quorate.quorum.disk.sbd.fence;

import org.jspecify.annotations.NullMarked;
