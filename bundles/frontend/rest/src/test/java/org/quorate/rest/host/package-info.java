/** Tests of this package. */
@NullMarked
package org.quorate.rest.host;

import org.jspecify.annotations.NullMarked;
