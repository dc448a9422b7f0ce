/** The routes and commands for the machine on which the node runs. */
@NullMarked
package org.quorate.host;

import org.jspecify.annotations.NullMarked;
