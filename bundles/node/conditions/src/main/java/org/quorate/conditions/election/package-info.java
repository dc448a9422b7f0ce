/** Decides which node is the leader. A core: it has no I/O, threads or clocks. See docs/design/leader.md. */
@NullMarked
package org.quorate.conditions.election;

import org.jspecify.annotations.NullMarked;
