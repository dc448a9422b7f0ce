/** Opens authenticated TCP connections between two nodes. */
@NullMarked
package org.quorate.peers;

import org.jspecify.annotations.NullMarked;
