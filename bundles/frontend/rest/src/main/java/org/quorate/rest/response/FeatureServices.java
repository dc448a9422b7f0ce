package org.quorate.rest.response;

import java.util.function.Supplier;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.demand.Subsystem;
import org.quorate.node.mode.PassiveMode;

/** Looks up the service of a feature for each request, so that a route neither activates the feature in advance nor disappears with it. */
public final class FeatureServices {
    private static final int UNAVAILABLE = 503;

    private FeatureServices() {}

    /** Returns a supplier that fails with status 503 while the service is absent. */
    public static <T> Supplier<T> of(Demands demands, Class<T> type, Subsystem subsystem) {
        return () -> demands.find(type)
                .orElseThrow(() -> new ApiException(
                        UNAVAILABLE,
                        "the feature " + subsystem.feature() + " is not running on this node; " + remedy(subsystem)));
    }

    /** Returns the operator's next step if the service of a feature is absent. */
    public static String remedy(Subsystem subsystem) {
        return PassiveMode.orElse(
                NodeStart.isUnderWay()
                        ? "try again when the node has started"
                        : "run 'feature:enable " + subsystem.feature() + "', or see bundle:list");
    }
}
