/**
 * Three-way merge of the changes that a node made while it was separated from the rest of its cluster.
 *
 * <p>A {@link org.quorate.clusterfs.merge.Branch} records where the node's copy of the cluster file system may have
 * diverged. When another copy replaces it, {@link org.quorate.clusterfs.merge.ThreeWay} compares both with the base of
 * the branch, and {@link org.quorate.clusterfs.merge.Replay} turns the result into ordinary changes, which pmxcfs and
 * older nodes apply like any other. All classes are free of I/O, threads and clocks. See {@code docs/design/majority.md}.
 *
 * <p>Exported for the simulator only; not a contract.
 */
@Export(substitution = Substitution.NOIMPORT, attribute = "x-internal:=true")
@Version("1.0.0")
@NullMarked
package org.quorate.clusterfs.merge;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.bundle.Export.Substitution;
import org.osgi.annotation.versioning.Version;
