/** The routes and commands of guests, including those of {@code qm}, {@code pct} and {@code pvenode}. */
@NullMarked
package org.quorate.guest.operations;

import org.jspecify.annotations.NullMarked;
