/** A simulated Redfish BMC for Quorate's own tests. It is not part of the kit's API. */
@NullMarked
package org.quorate.plugin.kit.redfish;

import org.jspecify.annotations.NullMarked;
