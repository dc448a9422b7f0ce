/** Connects the HTTP server to the sources and to the health checks. */
@NullMarked
package org.quorate.metrics.service;

import org.jspecify.annotations.NullMarked;
