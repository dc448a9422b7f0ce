/** Compiles the firewall files to an nftables script. A core: no I/O, threads or clocks. */
@NullMarked
package org.quorate.firewall.rules;

import org.jspecify.annotations.NullMarked;
