/** Hosts {@link org.quorate.totem.identity.Identity} on the Ethernet interfaces of the links; see {@code docs/design/clones.md}. */
@NullMarked
package org.quorate.group.identity;

import org.jspecify.annotations.NullMarked;
