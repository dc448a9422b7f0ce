/** The shell commands {@code inventory:*}. Gogo is an optional import; without it, nothing activates the commands. */
@NullMarked
package org.quorate.inventory.command;

import org.jspecify.annotations.NullMarked;
