/** The traffic and round-trip times of the links, as metrics. */
@NullMarked
package org.quorate.transport.session.metrics;

import org.jspecify.annotations.NullMarked;
