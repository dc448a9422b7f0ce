/** Terminal sessions over plain requests: the node's shells, and the consoles of guests. */
@NullMarked
package org.quorate.rest.terminal;

import org.jspecify.annotations.NullMarked;
