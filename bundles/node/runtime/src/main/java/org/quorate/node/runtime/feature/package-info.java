/** Selects, installs and removes features. The launcher also uses these classes, from its class path. */
@NullMarked
package org.quorate.node.runtime.feature;

import org.jspecify.annotations.NullMarked;
