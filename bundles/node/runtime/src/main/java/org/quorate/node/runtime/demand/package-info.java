/** Starts features when they are configured. */
@NullMarked
package org.quorate.node.runtime.demand;

import org.jspecify.annotations.NullMarked;
