/** What this machine measures of itself, told to all nodes as Proxmox VE's status daemon does it. */
@NullMarked
package org.quorate.status.machine;

import org.jspecify.annotations.NullMarked;
