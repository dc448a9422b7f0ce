/** The recorded measurements of nodes, guests and storages. See {@link org.quorate.timeseries.TimeSeries}. */
@Export
@Version("1.0.0")
@NullMarked
package org.quorate.timeseries;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
