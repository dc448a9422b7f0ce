/** The routes below {@code /cluster/notifications}, and the commands of {@code quorate notification}. */
@NullMarked
package quorate.notifications.operations;

import org.jspecify.annotations.NullMarked;
