/** Interprets DRBD's output, diagnoses a resource, and plans the resolution of a split brain. Has no I/O. */
@NullMarked
package org.quorate.storage.drbd.core;

import org.jspecify.annotations.NullMarked;
