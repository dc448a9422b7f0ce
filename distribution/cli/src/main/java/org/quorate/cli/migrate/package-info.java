/** {@code quorate migrate}: takes a node over from corosync and pmxcfs, and hands it back. */
@NullMarked
package org.quorate.cli.migrate;

import org.jspecify.annotations.NullMarked;
