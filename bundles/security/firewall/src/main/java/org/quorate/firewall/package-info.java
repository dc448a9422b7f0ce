/** Compiles the firewall files to an nftables table. */
@NullMarked
package org.quorate.firewall;

import org.jspecify.annotations.NullMarked;
