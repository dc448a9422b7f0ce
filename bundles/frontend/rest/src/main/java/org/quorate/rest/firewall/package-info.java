/** The routes for the firewall of the datacenter, of nodes and of guests. */
@NullMarked
package org.quorate.rest.firewall;

import org.jspecify.annotations.NullMarked;
