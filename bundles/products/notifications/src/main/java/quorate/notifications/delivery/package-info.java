/** Sends one message to one target. */
@NullMarked
package quorate.notifications.delivery;

import org.jspecify.annotations.NullMarked;
