/**
 * Switches a node by its service processor, over IPMI 2.0 on the network (RMCP+).
 *
 * <p>The password takes part in sums only: it is on no wire and on no command line. Chapters are those of the "Intelligent Platform Management
 * Interface Specification", second generation, v2.0, revision 1.1.
 */
@NullMarked
package org.quorate.fence.ipmi;

import org.jspecify.annotations.NullMarked;
