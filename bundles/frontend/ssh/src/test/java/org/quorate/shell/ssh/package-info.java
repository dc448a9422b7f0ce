@NullMarked
package org.quorate.shell.ssh;

import org.jspecify.annotations.NullMarked;
