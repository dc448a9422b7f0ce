/** The shell commands for passwords and SSH keys. Gogo is an optional import; without it, nothing activates the commands. */
@NullMarked
package org.quorate.access.command;

import org.jspecify.annotations.NullMarked;
