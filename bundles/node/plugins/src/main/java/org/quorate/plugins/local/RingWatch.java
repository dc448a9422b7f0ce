package org.quorate.plugins.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleWiring;
import org.quorate.plugin.PluginException;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingStatus;
import org.quorate.ring.TransportUse;
import org.quorate.ring.TransportUse.State;

/** Follows the ring while the bundle of its transport is exchanged. Does nothing for other bundles. */
final class RingWatch {
    private static final String TOKENS = "orf_token_rx";
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration RESPONSE = Duration.ofSeconds(3);

    private final BundleContext context;
    private final Duration timeout;
    private final boolean affected;
    private final List<Integer> members;

    /** Records the members before the old bundles are stopped. */
    RingWatch(BundleContext context, List<Bundle> old, Duration timeout) {
        this.context = context;
        this.timeout = timeout;
        this.affected = old.stream().anyMatch(bundle -> use(bundle).state() == State.IN_USE);
        this.members = affected ? status().map(RingStatus::members).orElse(List.of()) : List.of();
    }

    /** Returns whether the ring runs on a transport of the old bundles. */
    boolean isAffected() {
        return affected;
    }

    /** Returns the old bundles that can stop while the transport runs: it uses neither their services, packages nor default settings. */
    List<Bundle> dispensable(List<Bundle> old) {
        var rest = new ArrayList<>(old);
        var needed = old.stream()
                .filter(bundle -> use(bundle).state() == State.IN_USE
                        || bundle.getHeaders("").get("Quorate-Defaults") != null)
                .toList();
        while (rest.removeAll(needed)) {
            needed = needed.stream()
                    .flatMap(RingWatch::providers)
                    .filter(rest::contains)
                    .toList();
        }
        return rest;
    }

    private static Stream<Bundle> providers(Bundle bundle) {
        return Stream.concat(
                Stream.ofNullable(bundle.getServicesInUse())
                        .flatMap(Arrays::stream)
                        .map(ServiceReference::getBundle),
                Stream.ofNullable(bundle.adapt(BundleWiring.class))
                        .flatMap(wiring -> wiring.getRequiredWires(PackageNamespace.PACKAGE_NAMESPACE).stream())
                        .map(wire -> wire.getProvider().getBundle()));
    }

    /**
     * Waits until the ring has switched to a started successor. Returns at once if the ring does not try the successor, which happens if
     * its transport has another name or a lower ranking.
     */
    void awaitSwitch(Bundle successor) throws PluginException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var use = use(successor);
        while (use.state() == State.ON_TRIAL) {
            if (System.nanoTime() - deadline > 0) {
                throw new PluginException("the ring did not switch to the new transport within " + timeout.toSeconds()
                        + " s (" + use.detail() + ")");
            }
            Thread.sleep(POLL);
            use = use(successor);
        }
        if (use.state() == State.REFUSED) {
            throw new PluginException("the ring refused the new transport (" + use.detail() + ")");
        }
    }

    /** Waits until the token has arrived again in a ring of the same members. */
    void check() throws PluginException, InterruptedException {
        if (members.size() <= 1) {
            return;
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        long before = status().map(RingWatch::tokens).orElse(0L);
        while (status().filter(ring -> ring.members().containsAll(members) && tokens(ring) != before)
                .isEmpty()) {
            boolean lostMembers = status().filter(ring -> !ring.members().containsAll(members))
                    .isPresent();
            if (lostMembers || System.nanoTime() - deadline > 0) {
                throw new PluginException("the ring did not reach all of its members with the new transport");
            }
            Thread.sleep(POLL);
        }
    }

    /** Returns whether the ring's thread, which calls a built-in transport directly, has stopped running tasks. */
    boolean isBlocked() {
        return affected && !ask(ring -> ring.respondsWithin(RESPONSE)).orElse(true);
    }

    private static long tokens(RingStatus ring) {
        return ring.counters().getOrDefault(TOKENS, 0L);
    }

    private TransportUse use(Bundle bundle) {
        return ask(ring -> ring.transportUse(bundle.getBundleId())).orElse(TransportUse.UNUSED);
    }

    private Optional<RingStatus> status() {
        return ask(ClusterRing::status);
    }

    /** Returns an empty result if the node has no ring. */
    private <T> Optional<T> ask(Function<ClusterRing, T> question) {
        return Services.call(context, context.getServiceReference(ClusterRing.class), question);
    }
}
