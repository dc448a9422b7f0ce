/** Decides how each node finishes or rolls back a migration. Has no I/O, threads or clocks. See {@link org.quorate.guest.migration.core.Rules}. */
@NullMarked
package org.quorate.guest.migration.core;

import org.jspecify.annotations.NullMarked;
