@NullMarked
package org.quorate.config.replicated.trial;

import org.jspecify.annotations.NullMarked;
