/** The routes for the DNS settings, network interfaces and disks of a node. */
@NullMarked
package org.quorate.rest.host;

import org.jspecify.annotations.NullMarked;
