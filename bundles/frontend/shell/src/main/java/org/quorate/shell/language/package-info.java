/** Adapts statements before Gogo parses them, where its language differs from what a user of bash expects. */
@NullMarked
package org.quorate.shell.language;

import org.jspecify.annotations.NullMarked;
