/** Orders the events of several nodes and infers their causes. A core: no I/O, threads or clocks. */
@NullMarked
package org.quorate.events.causes;

import org.jspecify.annotations.NullMarked;
