/**
 * Replicates the cluster file system: the order of changes, the winning copy, and the durability of changes.
 *
 * <p>{@link org.quorate.clusterfs.replica.Replica} is a deterministic core without threads, sockets, files and clocks: it receives events
 * and returns effects. It relies on a process group, which delivers messages and memberships in one order to all members. The protocol is
 * version 1 of pmxcfs's. The classes are not thread safe.
 *
 * <p>Exported for the simulator only; not a contract.
 */
@Export(substitution = Substitution.NOIMPORT, attribute = "x-internal:=true")
@Version("2.0.0")
@NullMarked
package org.quorate.clusterfs.replica;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.bundle.Export.Substitution;
import org.osgi.annotation.versioning.Version;
