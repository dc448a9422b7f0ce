/** {@code quorate backup} and {@code quorate restore}: the files of one node in a verified archive. */
@NullMarked
package org.quorate.cli.backup;

import org.jspecify.annotations.NullMarked;
