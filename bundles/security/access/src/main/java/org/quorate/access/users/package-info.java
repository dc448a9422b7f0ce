/** Users, roles and permissions, passwords, tickets and tokens: the files of Proxmox VE, read each time they are needed. */
@NullMarked
package org.quorate.access.users;

import org.jspecify.annotations.NullMarked;
