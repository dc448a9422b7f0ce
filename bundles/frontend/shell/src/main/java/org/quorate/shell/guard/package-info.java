/** Turns wrong arguments into usage messages, and keeps the faults of a plugin's commands, converters and renderers out of the session. */
@NullMarked
package org.quorate.shell.guard;

import org.jspecify.annotations.NullMarked;
