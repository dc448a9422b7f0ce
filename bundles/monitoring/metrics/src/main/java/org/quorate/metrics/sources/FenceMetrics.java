package org.quorate.metrics.sources;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.fence.FencePath;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.Fencing;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Reports this node's last probe of each fence device. */
@Component(reference = @Reference(name = "fencing", service = Fencing.class))
public final class FenceMetrics implements MetricSource {
    private static final String VALID = "quorate_fence_config_valid";
    private static final String VALID_HELP = "Whether ha/fence.cfg is valid or absent.";

    private final Supplier<Optional<Fencing>> fencing;

    /** Created by the component runtime. */
    @Activate
    public FenceMetrics(@Reference Demands demands) {
        this(() -> demands.isConfigured(Subsystem.FENCING) ? demands.find(Fencing.class) : Optional.empty());
    }

    FenceMetrics(Supplier<Optional<Fencing>> fencing) {
        this.fencing = fencing;
    }

    @Override
    public void collect(MetricSink sink) {
        List<FencePath> paths;
        try {
            var service = fencing.get();
            paths = service.isPresent() ? service.get().paths() : List.of();
        } catch (FenceRefusedException _) {
            sink.flag(VALID, VALID_HELP, false);
            return;
        }
        sink.flag(VALID, VALID_HELP, true);
        var seen = new HashSet<List<String>>(); // a device can be in several levels
        for (var path : paths) {
            if (path.look().filter(look -> !look.isUntestable()).isPresent()
                    && seen.add(List.of(path.node(), path.device()))) {
                var probe = path.look().get();
                String[] labels = {"node", path.node(), "device", path.device(), "agent", path.agent()};
                sink.flag(
                        "quorate_fence_test_success",
                        "Whether the device passed this node's last probe; absent before the first.",
                        probe.power() != FencePath.Power.UNKNOWN
                                && probe.problem().isEmpty(),
                        labels);
                long age = Duration.between(probe.time(), Instant.now()).toMillis();
                sink.gauge(
                        "quorate_fence_test_age_seconds", "Time since the last probe.", Math.max(0, age) / 1e3, labels);
            }
        }
    }
}
