/** The {@code ha:*} shell commands. Gogo is an optional import; without it, nothing activates the commands. */
@NullMarked
package org.quorate.ha.command;

import org.jspecify.annotations.NullMarked;
