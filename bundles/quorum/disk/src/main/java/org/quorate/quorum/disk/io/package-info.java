/** Reads and writes sectors of a shared block device, bypassing the page cache. */
@NullMarked
package org.quorate.quorum.disk.io;

import org.jspecify.annotations.NullMarked;
