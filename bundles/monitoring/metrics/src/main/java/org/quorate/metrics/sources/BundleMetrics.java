package org.quorate.metrics.sources;

import java.util.HashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Reports the release and the state of each bundle. */
@Component
public final class BundleMetrics implements MetricSource {
    private final BundleContext context;

    /** Created by the component runtime. */
    @Activate
    public BundleMetrics(BundleContext context) {
        this.context = context;
    }

    @Override
    public void collect(MetricSink sink) {
        sink.gauge(
                "quorate_build_info",
                "Always 1. The labels are the versions of Quorate and Java.",
                1,
                "version",
                context.getBundle().getVersion().toString(),
                "java",
                Runtime.version().toString());
        var states = new HashMap<String, Integer>();
        for (Bundle bundle : context.getBundles()) {
            var name = bundle.getSymbolicName();
            if (name != null && bundle.getHeaders("").get(Constants.FRAGMENT_HOST) == null) {
                states.merge(name, bundle.getState(), Math::max); // two versions can be installed during a swap
            }
        }
        states.forEach((name, state) -> sink.gauge(
                "quorate_bundle_state",
                "OSGi state: 2 installed, 4 resolved, 8 starting, 16 stopping, 32 active.",
                state,
                "bundle",
                name));
    }
}
