@NullMarked
package org.quorate.access.files;

import org.jspecify.annotations.NullMarked;
