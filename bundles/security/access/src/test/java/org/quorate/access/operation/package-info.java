@NullMarked
package org.quorate.access.operation;

import org.jspecify.annotations.NullMarked;
