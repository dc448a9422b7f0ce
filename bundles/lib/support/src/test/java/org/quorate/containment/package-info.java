@NullUnmarked
package org.quorate.containment;

import org.jspecify.annotations.NullUnmarked;
