@NullMarked
package org.quorate.access.ssh;

import org.jspecify.annotations.NullMarked;
