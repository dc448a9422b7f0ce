/** The shell command {@code pvecm:qdevice}. Gogo is an optional import; without it, nothing activates the commands. */
@NullMarked
package org.quorate.quorum.qnetd.command;

import org.jspecify.annotations.NullMarked;
