/** The shell commands {@code task:*}. Gogo is an optional import; without it, nothing activates the commands. */
@NullMarked
package org.quorate.tasks.command;

import org.jspecify.annotations.NullMarked;
