/** Compares the commands, flags and routes of the build with recordings of the releases; see {@code docs/design/released-surface.md}. */
@NullMarked
package org.quorate.integration.surface;

import org.jspecify.annotations.NullMarked;
