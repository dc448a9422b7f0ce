/** The shell command {@code doctor}. */
@NullMarked
package org.quorate.health.command;

import org.jspecify.annotations.NullMarked;
