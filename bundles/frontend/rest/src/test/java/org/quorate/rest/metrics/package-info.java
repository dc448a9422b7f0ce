/** Tests of this package. */
@NullMarked
package org.quorate.rest.metrics;

import org.jspecify.annotations.NullMarked;
