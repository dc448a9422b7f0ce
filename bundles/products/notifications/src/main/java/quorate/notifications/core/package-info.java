/** Decides what is reported, when and by which node. Has no I/O, threads or clocks, and is not thread safe. */
@NullMarked
package quorate.notifications.core;

import org.jspecify.annotations.NullMarked;
