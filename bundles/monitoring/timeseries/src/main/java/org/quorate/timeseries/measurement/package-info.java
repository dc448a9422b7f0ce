/** Parses the measurements that nodes publish in the format of Proxmox VE. */
@NullMarked
package org.quorate.timeseries.measurement;

import org.jspecify.annotations.NullMarked;
