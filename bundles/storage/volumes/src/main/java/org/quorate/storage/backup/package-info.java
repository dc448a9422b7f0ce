/** Protects, annotates and prunes the archives of {@code vzdump}. */
@NullMarked
package org.quorate.storage.backup;

import org.jspecify.annotations.NullMarked;
