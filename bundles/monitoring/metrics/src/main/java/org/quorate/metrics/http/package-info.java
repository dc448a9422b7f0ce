/** Serves the endpoints over plain HTTP. */
@NullMarked
package org.quorate.metrics.http;

import org.jspecify.annotations.NullMarked;
