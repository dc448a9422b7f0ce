/**
 * Runs each service on one node of the cluster and recovers it on another node after a failure.
 *
 * <p>Services are configured in {@code ha/resources.cfg} in the cluster file system. A service moves off an unreachable
 * node only after that node has been fenced. Values are immutable and methods are thread safe.
 */
@Export
@Version("1.4.0")
@NullMarked
package org.quorate.ha;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
