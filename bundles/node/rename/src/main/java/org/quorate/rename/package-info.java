/** Renames a node; see {@code docs/design/rename.md}. */
@NullMarked
package org.quorate.rename;

import org.jspecify.annotations.NullMarked;
