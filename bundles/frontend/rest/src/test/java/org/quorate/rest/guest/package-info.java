@NullMarked
package org.quorate.rest.guest;

import org.jspecify.annotations.NullMarked;
