/** The command-line programs. */
@NullMarked
package org.quorate.cli;

import org.jspecify.annotations.NullMarked;
