/** One parsed and indexed view of the cluster file system, which all bundles share. See {@code docs/design/cluster-view.md}. */
@Export(attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.pve.view;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
