/**
 * Status values that each node publishes about itself, and the cluster log. Corresponds to the pmxcfs group
 * {@code pve_kvstore_v1}.
 *
 * <p>This data needs no quorum, is not persisted, and is not ordered relative to file system changes. Publishing does
 * not block. Current members receive each update, and nodes that join later are synchronized. Services are thread safe.
 */
@Export
@Version("1.2.0")
@NullMarked
package org.quorate.status;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
