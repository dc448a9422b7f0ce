/** Tests of this package. */
@NullMarked
package org.quorate.rest.task;

import org.jspecify.annotations.NullMarked;
