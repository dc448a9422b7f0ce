/** Tests that plugin authors run against their plugins. */
@NullMarked
package org.quorate.plugin.kit;

import org.jspecify.annotations.NullMarked;
