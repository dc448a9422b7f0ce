/** The HA runtimes {@code vm} and {@code ct}. */
@NullMarked
package org.quorate.guest.ha;

import org.jspecify.annotations.NullMarked;
