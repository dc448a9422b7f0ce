/** Collects the series of all sources and writes them in Prometheus's text format. */
@NullMarked
package org.quorate.metrics.scrape;

import org.jspecify.annotations.NullMarked;
