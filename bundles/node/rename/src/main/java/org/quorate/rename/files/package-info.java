/** The references to a node that do not depend on a feature. */
@NullMarked
package org.quorate.rename.files;

import org.jspecify.annotations.NullMarked;
