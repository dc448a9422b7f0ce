/** Connects the OSGi Log Service to the node's log. */
@NullMarked
package org.quorate.log;

import org.jspecify.annotations.NullMarked;
