/** Runs each {@code FileCheck} when its files change, and reports the problems. */
@NullMarked
package org.quorate.health.files;

import org.jspecify.annotations.NullMarked;
