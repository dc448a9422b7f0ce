/** Keys of OpenSSH in the tree. */
@NullMarked
package org.quorate.access.ssh;

import org.jspecify.annotations.NullMarked;
