package org.quorate.metrics.sources;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.quorum.QuorumExplainer;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Reports the figures of the quorum explanation. */
@Component
public final class ToleranceMetrics implements MetricSource {
    private final QuorumExplainer explainer;

    /** Created by the component runtime. */
    @Activate
    public ToleranceMetrics(@Reference QuorumExplainer explainer) {
        this.explainer = explainer;
    }

    @Override
    public void collect(MetricSink sink) {
        var explanation = explainer.explain(Set.of());
        sink.gauge(
                "quorate_quorum_failures_tolerated",
                "How many more nodes can fail at once without a loss of quorum.",
                explanation.tolerated());
        explanation
                .since()
                .ifPresent(since -> sink.gauge(
                        "quorate_quorum_seconds_since_change",
                        "Time since the quorum state last changed; absent until it first changes.",
                        Math.max(0, Duration.between(since, Instant.now()).toMillis()) / 1000.0));
    }
}
