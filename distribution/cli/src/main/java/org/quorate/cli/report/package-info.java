/** {@code quorate report}: a support archive without secrets. */
@NullMarked
package org.quorate.cli.report;

import org.jspecify.annotations.NullMarked;
