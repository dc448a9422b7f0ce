/** Reads and changes configuration files on behalf of a request: {@code digest}, {@code delete} and the resulting errors. */
@NullMarked
package org.quorate.rest.edit;

import org.jspecify.annotations.NullMarked;
