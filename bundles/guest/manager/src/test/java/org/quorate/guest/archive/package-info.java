@NullMarked
package org.quorate.guest.archive;

import org.jspecify.annotations.NullMarked;
