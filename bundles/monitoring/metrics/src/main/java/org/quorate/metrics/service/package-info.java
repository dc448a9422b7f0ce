/** Serves Prometheus metrics and health endpoints. */
@NullMarked
package org.quorate.metrics.service;

import org.jspecify.annotations.NullMarked;
