/** Implements the built-in storage types. */
@NullMarked
package org.quorate.storage.driver;

import org.jspecify.annotations.NullMarked;
