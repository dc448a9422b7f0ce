/** Receives ISO images, container templates and disk images. */
@NullMarked
package org.quorate.storage.upload;

import org.jspecify.annotations.NullMarked;
