/** The route and the command for the findings. */
@NullMarked
package org.quorate.health.command;

import org.jspecify.annotations.NullMarked;
