/** The routes below {@code /cluster/metrics}, which edit {@code status.cfg}. */
@NullMarked
package org.quorate.rest.metrics;

import org.jspecify.annotations.NullMarked;
