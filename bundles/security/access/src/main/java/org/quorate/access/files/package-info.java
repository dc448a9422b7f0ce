/** Keys, and files of the tree that hold them. */
@NullMarked
package org.quorate.access.files;

import org.jspecify.annotations.NullMarked;
