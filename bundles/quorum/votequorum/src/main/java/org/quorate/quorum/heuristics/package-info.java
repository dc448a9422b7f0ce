/** Runs the commands of {@code quorum.device.heuristics} for the quorum devices. */
@NullMarked
package org.quorate.quorum.heuristics;

import org.jspecify.annotations.NullMarked;
