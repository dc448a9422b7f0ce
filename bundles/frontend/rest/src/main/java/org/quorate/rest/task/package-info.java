/**
 * What takes longer than a request: programs that the node runs, with what they say in a file each, named and listed as Proxmox VE does it.
 */
@NullMarked
package org.quorate.rest.task;

import org.jspecify.annotations.NullMarked;
