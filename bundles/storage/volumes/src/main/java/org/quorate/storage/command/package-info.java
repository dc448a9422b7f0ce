/** Provides the {@code pvesm} commands of the shell. */
@NullMarked
package org.quorate.storage.command;

import org.jspecify.annotations.NullMarked;
