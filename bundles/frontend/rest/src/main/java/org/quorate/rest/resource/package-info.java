/** The resources. They call services and name results as Proxmox VE does. */
@NullMarked
package org.quorate.rest.resource;

import org.jspecify.annotations.NullMarked;
