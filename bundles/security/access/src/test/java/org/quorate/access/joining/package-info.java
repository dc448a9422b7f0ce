@NullMarked
package org.quorate.access.joining;

import org.jspecify.annotations.NullMarked;
