/**
 * Provides closed process groups: all members receive the same messages and membership changes in the same order. This
 * is corosync's CPG model; see {@code cpg_overview(3)}.
 *
 * <p>A sender also receives its own messages, at their position in that order. Membership changes are events in the
 * same order. Each joined process has its own delivery thread, which calls its {@link org.quorate.group.GroupListener},
 * so a slow listener delays no other process.
 */
@Export
@Version("1.5.0")
@NullMarked
package org.quorate.group;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
