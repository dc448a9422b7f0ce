/** An SSH server in front of the shell's own socket. */
@NullMarked
package org.quorate.shell.ssh;

import org.jspecify.annotations.NullMarked;
