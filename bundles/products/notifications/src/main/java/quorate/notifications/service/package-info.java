/** The components that connect the core to the node. */
@NullMarked
package quorate.notifications.service;

import org.jspecify.annotations.NullMarked;
