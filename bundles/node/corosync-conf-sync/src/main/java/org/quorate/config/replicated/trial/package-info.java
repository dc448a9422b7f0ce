/** Decides when a node runs and reverts an unconfirmed configuration. A core: it has no I/O, threads or clocks. */
@NullMarked
package org.quorate.config.replicated.trial;

import org.jspecify.annotations.NullMarked;
