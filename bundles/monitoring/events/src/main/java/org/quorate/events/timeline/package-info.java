/** Collects a timeline and formats it. Also used by the command line while the node is stopped. */
@NullMarked
package org.quorate.events.timeline;

import org.jspecify.annotations.NullMarked;
