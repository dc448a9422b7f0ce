@NullMarked
package org.quorate.simulator.ha;

import org.jspecify.annotations.NullMarked;
