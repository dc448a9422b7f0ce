/**
 * Moves nodes to other addresses: the operator's list, the {@code corosync.conf} that follows from it, and the entries of
 * {@code /etc/hosts}. The design is in {@code docs/design/readdress.md}.
 *
 * <p>Exported for Quorate's own bundles and programs; not a contract.
 */
@Export(attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.config.readdress;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
