/** {@code quorate simulate}: the command line and the reports of the simulator. */
@NullMarked
package org.quorate.tools.simulate;

import org.jspecify.annotations.NullMarked;
