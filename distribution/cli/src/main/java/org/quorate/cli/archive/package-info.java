/** Writes private tar.gz archives. */
@NullMarked
package org.quorate.cli.archive;

import org.jspecify.annotations.NullMarked;
