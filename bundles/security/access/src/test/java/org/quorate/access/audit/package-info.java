@NullMarked
package org.quorate.access.audit;

import org.jspecify.annotations.NullMarked;
