/** Makes the decisions of a rollout, without I/O, threads or clocks. Times are in milliseconds. See docs/design/rollout.md. */
@NullMarked
package org.quorate.plugins.rollout;

import org.jspecify.annotations.NullMarked;
