package org.quorate.plugins.local;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.quorate.plugin.PluginException;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingStatus;

/** Verifies that the ring works after a transport bundle has been exchanged. Does nothing for other bundles. */
final class RingWatch {
    private static final String TRANSPORT = "org.quorate.spi.transport.Transport";
    private static final String TOKENS = "orf_token_rx";

    /** The ring does not publish which bundle it uses. If it has not switched by then, it does so when the old bundle stops. */
    private static final Duration OVERLAP = Duration.ofSeconds(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    private final BundleContext context;
    private final boolean transport;
    private final List<Integer> members;

    /** Records the members before the old bundles are stopped. */
    RingWatch(BundleContext context, List<Bundle> old) {
        this.context = context;
        this.transport =
                old.stream().flatMap(Health::registered).flatMap(Health::types).anyMatch(TRANSPORT::equals);
        this.members = transport ? status(context).map(RingStatus::members).orElse(List.of()) : List.of();
    }

    /** Returns whether the ring may depend on the old bundles. */
    boolean isAffected() {
        return transport && members.size() > 1;
    }

    /** Gives the ring time to switch to the new session while the old one is still open. */
    void overlap() throws InterruptedException {
        Thread.sleep(OVERLAP);
    }

    /** Waits until the token has arrived again in a ring of the same members. */
    void check() throws PluginException, InterruptedException {
        if (!isAffected()) {
            return;
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        long before = status(context).map(RingWatch::tokens).orElse(0L);
        while (status(context)
                .filter(ring -> ring.members().containsAll(members) && tokens(ring) != before)
                .isEmpty()) {
            boolean lostMembers = status(context)
                    .filter(ring -> !ring.members().containsAll(members))
                    .isPresent();
            if (lostMembers || System.nanoTime() - deadline > 0) {
                throw new PluginException("the ring did not reach all of its members with the new transport");
            }
            Thread.sleep(POLL);
        }
    }

    private static long tokens(RingStatus ring) {
        return ring.counters().getOrDefault(TOKENS, 0L);
    }

    /** Empty if the node has no ring of its own. */
    private static Optional<RingStatus> status(BundleContext context) {
        var reference = context.getServiceReference(ClusterRing.class);
        var ring = reference == null ? null : context.getService(reference);
        if (ring == null
                || !Objects.requireNonNullElse(context.getProperty("quorate.engine"), "totem")
                        .equals("totem")) {
            return Optional.empty();
        }
        try {
            return Optional.of(ring.status());
        } finally {
            context.ungetService(reference);
        }
    }
}
