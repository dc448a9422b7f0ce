/** A server for libqb's local IPC over shared memory. Clients are untrusted. */
@Export(attribute = "x-internal:=true")
@Version("1.2.0")
@NullMarked
package org.quorate.ipc;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
