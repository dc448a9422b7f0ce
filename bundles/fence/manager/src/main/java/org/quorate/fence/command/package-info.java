/** The {@code fence:*} shell commands. Gogo is an optional import; without it, nothing activates the commands. */
@NullMarked
package org.quorate.fence.command;

import org.jspecify.annotations.NullMarked;
