/** The route and the command for the timeline. */
@NullMarked
package org.quorate.events.command;

import org.jspecify.annotations.NullMarked;
