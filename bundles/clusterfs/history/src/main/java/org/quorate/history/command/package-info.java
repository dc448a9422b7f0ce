/** The shell commands for the history of the cluster file system. Gogo is an optional import; without it, nothing activates the commands. */
@NullMarked
package org.quorate.history.command;

import org.jspecify.annotations.NullMarked;
