package org.quorate.transport.session.metrics;

import org.osgi.service.component.annotations.Component;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Reports the {@link LinkTraffic} of this node. */
@Component
public final class LinkMetrics implements MetricSource {
    @Override
    public void collect(MetricSink sink) {
        LinkTraffic.OF_NODE.collect(sink);
    }
}
