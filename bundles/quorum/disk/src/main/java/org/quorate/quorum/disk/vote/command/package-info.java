/** The shell command {@code pvecm:qdisk}. Gogo is an optional import; without it, nothing activates the command. */
@NullMarked
package org.quorate.quorum.disk.vote.command;

import org.jspecify.annotations.NullMarked;
