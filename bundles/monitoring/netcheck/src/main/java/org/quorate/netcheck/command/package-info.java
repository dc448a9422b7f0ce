/** The shell command {@code pvecm:netcheck} and the output formats of its report. Gogo is an optional import; without it, nothing activates the commands. */
@NullMarked
package org.quorate.netcheck.command;

import org.jspecify.annotations.NullMarked;
