@NullMarked
package org.quorate.access.users;

import org.jspecify.annotations.NullMarked;
