/** Decides the order in which guests start and stop. A core: no I/O, threads or clocks. */
@NullMarked
package org.quorate.guest.order;

import org.jspecify.annotations.NullMarked;
