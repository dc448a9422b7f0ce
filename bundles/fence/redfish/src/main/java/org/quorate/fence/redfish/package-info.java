/** Fences nodes through their BMC (iLO, iDRAC, OpenBMC) with Redfish. */
@NullMarked
package org.quorate.fence.redfish;

import org.jspecify.annotations.NullMarked;
