/** {@code quorate plugin}: creates plugin projects from the SDK's templates, and manages the plugins of a cluster. */
@NullMarked
package org.quorate.cli.plugin;

import org.jspecify.annotations.NullMarked;
