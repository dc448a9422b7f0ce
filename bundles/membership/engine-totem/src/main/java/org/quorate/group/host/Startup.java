package org.quorate.group.host;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.quorate.node.demand.NodeStart;

/** Delays reports of missing services until the launcher has started all bundles, however long that takes. Thread safe. */
final class Startup {
    private static final Duration POLL = Duration.ofMillis(500);

    /** Time for services that are registered asynchronously, such as those from the deploy directory. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final BooleanSupplier complete;
    private final BiConsumer<Duration, Runnable> timer;

    Startup(BooleanSupplier complete, BiConsumer<Duration, Runnable> timer) {
        this.complete = complete;
        this.timer = timer;
    }

    /** Observes the framework of a bundle. The timer runs a task after a delay. */
    static Startup of(BundleContext context, BiConsumer<Duration, Runnable> timer) {
        var framework = context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION);
        return new Startup(() -> !NodeStart.awaitsPlugins() && framework.getState() == Bundle.ACTIVE, timer);
    }

    /** Returns whether all bundles have been started and the framework is not stopping. */
    boolean isComplete() {
        return complete.getAsBoolean();
    }

    /** Runs the report once, a grace period after the startup is complete. Drops it if the framework stops first. */
    void afterwards(Runnable report) {
        if (isComplete()) {
            timer.accept(GRACE, () -> {
                if (isComplete()) {
                    report.run();
                }
            });
        } else {
            timer.accept(POLL, () -> afterwards(report));
        }
    }
}
