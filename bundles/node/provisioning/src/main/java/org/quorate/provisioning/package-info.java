/** Provisioning. */
@NullMarked
package org.quorate.provisioning;

import org.jspecify.annotations.NullMarked;
