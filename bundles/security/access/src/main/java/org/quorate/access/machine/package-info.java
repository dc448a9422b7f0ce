/** Users of the machine on which the node runs. */
@NullMarked
package org.quorate.access.machine;

import org.jspecify.annotations.NullMarked;
