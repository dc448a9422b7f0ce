/** The local socket of pmxcfs. */
@NullMarked
package org.quorate.ipc.pve2;

import org.jspecify.annotations.NullMarked;
