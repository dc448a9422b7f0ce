/**
 * {@code ha/fence.cfg}: which devices switch which node. The format is that of Proxmox VE.
 *
 * <p>A file with an error is not used at all. What is left of it could count a node as off of which only one of two power supplies was
 * switched.
 */
@NullMarked
package org.quorate.fence.config;

import org.jspecify.annotations.NullMarked;
