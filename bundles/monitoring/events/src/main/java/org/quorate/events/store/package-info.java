/** Keeps a node's events in files of JSON lines. Also used by the command line while the node is stopped. */
@NullMarked
package org.quorate.events.store;

import org.jspecify.annotations.NullMarked;
