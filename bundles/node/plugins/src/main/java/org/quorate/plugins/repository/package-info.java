/** Finds plugins by name in an OSGi repository, and writes its index. */
@NullMarked
package org.quorate.plugins.repository;

import org.jspecify.annotations.NullMarked;
