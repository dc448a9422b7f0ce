/** Moves guests between nodes. */
@NullMarked
package org.quorate.guest.migration;

import org.jspecify.annotations.NullMarked;
