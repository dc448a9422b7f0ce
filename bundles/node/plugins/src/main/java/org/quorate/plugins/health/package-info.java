/** Reports the state of plugins to {@code quorate doctor}. */
@NullMarked
package org.quorate.plugins.health;

import org.jspecify.annotations.NullMarked;
