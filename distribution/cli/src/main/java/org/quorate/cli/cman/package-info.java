/**
 * Converts the {@code cluster.conf} of cman, for {@code pvecm import}.
 *
 * <p>Each converter marks the elements and attributes that it reads. Whatever remains unmarked is reported, so nothing is dropped silently.
 */
@NullMarked
package org.quorate.cli.cman;

import org.jspecify.annotations.NullMarked;
