/**
 * Merges defaults, local settings and the settings in the cluster file system into the configurations of Configuration Admin.
 *
 * <p>The node's own values are kept in a second configuration, so that they return when a file is removed. An invalid file changes nothing.
 */
@NullMarked
package org.quorate.settings.replicated;

import org.jspecify.annotations.NullMarked;
