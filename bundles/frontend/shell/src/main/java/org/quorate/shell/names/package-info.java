/** Decides which command a name without a scope runs. */
@NullMarked
package org.quorate.shell.names;

import org.jspecify.annotations.NullMarked;
