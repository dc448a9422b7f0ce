/**
 * Extension point for stores of the cluster file system, which keep entries as rows and change them in durable
 * transactions.
 *
 * <p>A store is used by one thread at a time, except for {@link org.quorate.spi.store.TreeStore#examine}.
 */
@Export
@Version("1.1.0")
@NullMarked
package org.quorate.spi.store;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
