/** The targets and matchers of {@code notifications.cfg}, in the format of Proxmox VE. */
@NullMarked
package quorate.notifications.config;

import org.jspecify.annotations.NullMarked;
