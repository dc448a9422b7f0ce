/** Option parsing and help for all commands, based on picocli. */
@NullMarked
package org.quorate.cli.options;

import org.jspecify.annotations.NullMarked;
