/** Shows the state of DRBD resources, and resolves a split brain. */
@NullMarked
package org.quorate.storage.drbd;

import org.jspecify.annotations.NullMarked;
