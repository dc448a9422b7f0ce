/** The shell command of the event log. */
@NullMarked
package org.quorate.events.command;

import org.jspecify.annotations.NullMarked;
