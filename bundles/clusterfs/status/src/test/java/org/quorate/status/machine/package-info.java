@NullMarked
package org.quorate.status.machine;

import org.jspecify.annotations.NullMarked;
