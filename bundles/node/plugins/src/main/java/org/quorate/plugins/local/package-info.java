/** Checks, installs and replaces the plugins of this node. */
@NullMarked
package org.quorate.plugins.local;

import org.jspecify.annotations.NullMarked;
