package org.quorate.node.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.quorate.node.NodeHome;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.ClusterRing;

/** Provides the liveness and the status text that the launcher reports to systemd. */
record LauncherProbes(BundleContext context) {
    private static final String PROBE = "quorate.probe";

    /** A late reply also counts: systemd must restart a node that hangs, but not one that is starved. */
    private static final Duration RING_TIMEOUT = Duration.ofSeconds(20);

    void register() {
        context.registerService(
                BooleanSupplier.class, this::responds, FrameworkUtil.asDictionary(Map.of(PROBE, "liveness")));
        Supplier<String> status = this::status;
        context.registerService(Supplier.class, status, FrameworkUtil.asDictionary(Map.of(PROBE, "status")));
    }

    /** A node without quorum is alive, and so is one whose engine an operator has stopped. */
    private boolean responds() {
        return ask(ClusterRing.class, ring -> ring.respondsWithin(RING_TIMEOUT)).orElse(true);
    }

    private String status() {
        if (NodeHome.LOCAL.equals(context.getProperty("quorate.engine"))) {
            return Boolean.parseBoolean(context.getProperty("quorate.alone"))
                    ? "standalone"
                    : "local mode, without the cluster";
        }
        return ask(Quorum.class, quorum -> describe(quorum.status())).orElse("not quorate, no quorum service");
    }

    static String describe(QuorumStatus status) {
        if (status.nodes().isEmpty()) {
            return "not quorate, not in a ring";
        }
        var members = status.nodes().stream()
                .map(node -> node.name().isEmpty() ? Integer.toUnsignedString(node.nodeId()) : node.name())
                .collect(Collectors.joining(", "));
        return (status.quorate() ? "quorate" : "not quorate") + ", " + status.totalVotes() + " of "
                + status.highestExpected() + " votes; members: " + members;
    }

    private <S, T> Optional<T> ask(Class<S> type, Function<S, T> question) {
        var reference = context.getServiceReference(type);
        if (reference == null) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(context.getService(reference)).map(question);
        } finally {
            context.ungetService(reference);
        }
    }
}
