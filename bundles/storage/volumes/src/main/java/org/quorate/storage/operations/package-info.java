/** The routes and commands for storage and volumes, including those of {@code pvesm}. */
@NullMarked
package org.quorate.storage.operations;

import org.jspecify.annotations.NullMarked;
