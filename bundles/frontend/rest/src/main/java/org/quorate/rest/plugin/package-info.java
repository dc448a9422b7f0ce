/** Keeps the resources of plugins from harming the API, and serves {@code /cluster/plugins}. */
@NullMarked
package org.quorate.rest.plugin;

import org.jspecify.annotations.NullMarked;
