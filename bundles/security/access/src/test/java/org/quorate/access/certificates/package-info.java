@NullMarked
package org.quorate.access.certificates;

import org.jspecify.annotations.NullMarked;
