package org.quorate.plugins.local;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.quorate.access.Accounts;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.events.EventListener;
import org.quorate.events.EventLog;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.fence.Fencing;
import org.quorate.filter.Firewall;
import org.quorate.gate.FunctionTests;
import org.quorate.ha.HighAvailability;
import org.quorate.history.TreeHistory;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.panel.Panels;
import org.quorate.peer.Peers;
import org.quorate.quorum.Quorum;
import org.quorate.ring.ClusterLinks;
import org.quorate.ring.ClusterRing;
import org.quorate.spi.command.ResultRenderer;
import org.quorate.spi.compression.Compression;
import org.quorate.spi.engine.ServiceEngine;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.files.FileCheck;
import org.quorate.spi.guest.GuestRuntime;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.history.PastTrees;
import org.quorate.spi.metrics.DurationHistogram;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;
import org.quorate.spi.quorum.Abstention;
import org.quorate.spi.quorum.ImpairedVoters;
import org.quorate.spi.quorum.QuorumDevice;
import org.quorate.status.ClusterLog;
import org.quorate.status.ClusterStatus;
import org.quorate.storage.Drbd;
import org.quorate.storage.Replications;
import org.quorate.storage.Storages;
import org.quorate.tree.ClusterTree;

/**
 * Calls the services of the changed bundles, with one query without an effect for each interface.
 *
 * @param before whether the change is still to come. A built-in component that is idle then counts as working, and stays idle.
 */
record ServiceTests(BundleContext context, List<Bundle> changed, boolean before) implements FunctionTests {
    /** Longer than the gate waits, which then interrupts the call. */
    static final Duration TIMEOUT = Duration.ofHours(1);

    private interface Method<S> {
        Object call(S service) throws Exception;
    }

    private record Query<S>(Class<S> type, String name, Method<S> method) {
        /** A checked exception is an answer, such as "no quorum". */
        Object call(Object service) {
            try {
                return method.call(type.cast(service));
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                return e;
            }
        }
    }

    private static final List<Query<?>> QUERIES = List.of(
            new Query<>(FenceAgent.class, "metadata", FenceAgent::metadata),
            new Query<>(ResourceRuntime.class, "metadata", ResourceRuntime::metadata),
            new Query<>(GuestRuntime.class, "unavailable", GuestRuntime::unavailable),
            new Query<>(Compression.class, "compress", ServiceTests::roundTrip),
            new Query<>(FileCheck.class, "files", FileCheck::files),
            new Query<>(MetricSource.class, "collect", ServiceTests::collect),
            new Query<>(ResultRenderer.class, "render", renderer -> renderer.render(new Object())),
            new Query<>(PastTrees.class, "entry", trees -> trees.entry(0)),
            new Query<>(Abstention.class, "reason", Abstention::reason),
            new Query<>(ImpairedVoters.class, "impaired", ImpairedVoters::impaired),
            new Query<>(QuorumDevice.class, "report", QuorumDevice::report),
            new Query<>(ServiceEngine.class, "serviceId", ServiceEngine::serviceId),
            new Query<>(ClusterTree.class, "status", ClusterTree::status),
            new Query<>(ClusterStatus.class, "nodes", ClusterStatus::nodes),
            new Query<>(ClusterLog.class, "newest", log -> log.newest(1, Optional.empty())),
            new Query<>(ClusterRing.class, "status", ClusterRing::status),
            new Query<>(ClusterLinks.class, "matrix", ClusterLinks::matrix),
            new Query<>(Quorum.class, "status", Quorum::status),
            new Query<>(Fencing.class, "agents", Fencing::agents),
            new Query<>(HighAvailability.class, "status", HighAvailability::status),
            new Query<>(org.quorate.health.Health.class, "local", org.quorate.health.Health::local),
            new Query<>(Storages.class, "status", storages -> storages.status(_ -> false, false)),
            new Query<>(Replications.class, "status", Replications::status),
            new Query<>(Drbd.class, "status", Drbd::status),
            new Query<>(Firewall.class, "status", Firewall::status),
            new Query<>(Inventory.class, "guestIds", Inventory::guestIds),
            new Query<>(NodeDirectory.class, "nodes", NodeDirectory::nodes),
            new Query<>(TreeHistory.class, "snapshots", TreeHistory::snapshots),
            new Query<>(Accounts.class, "knownRoles", Accounts::knownRoles),
            new Query<>(Peers.class, "connect", peers -> peers.connect("", "none/0", false, Optional.empty())),
            new Query<>(Panels.class, "list", Panels::list));

    @Override
    public void run(Round round) {
        changed.stream()
                .filter(bundle -> Services.registered(bundle, EventListener.class)
                        .findAny()
                        .isPresent())
                .findFirst()
                .ifPresent(plugin -> round.probe("the delivery of events", () -> sendEvent(plugin)));
        var idle = idle();
        for (var query : QUERIES) {
            // A built-in bundle registers a service for each installed fence agent, whose query runs a program.
            var services = changed.stream()
                    .flatMap(bundle -> Services.registered(bundle, query.type())
                            .filter(service -> Services.isComponent(service) || !Lifecycle.isOwn(bundle)))
                    .toList();
            if (!services.isEmpty()) {
                round.probe("the service " + query.type().getSimpleName(), () -> {
                    for (var service : services) {
                        if (!idle.contains(String.valueOf(service.getProperty("component.name")))) {
                            call(query, service);
                        }
                    }
                    return Optional.empty();
                });
            }
        }
    }

    /** The gate then waits for the listeners. */
    private Optional<String> sendEvent(Bundle plugin) {
        if (!before) {
            var _ = Services.call(
                    context,
                    context.getServiceReference(EventLog.class),
                    log -> log.record(Occurrence.of(
                            EventTypes.PLUGIN_TESTING, Severity.INFO, "testing " + Bundles.describe(plugin))));
        }
        return Optional.empty();
    }

    private Set<String> idle() {
        return Set.copyOf(ComponentState.of(context, changed).stream()
                .filter(component -> !component.isActive()
                        && (before ? Lifecycle.isOwn(component.bundle()) : !Bundles.isManaged(component.bundle())))
                .map(ComponentState::name)
                .toList());
    }

    private void call(Query<?> query, ServiceReference<?> reference) throws PluginFaultException, InterruptedException {
        var service = Services.call(context, reference, found -> found)
                .orElseThrow(() -> new IllegalStateException("its component cannot be activated"));
        var _ = PluginCalls.call(
                service, query.type().getSimpleName() + "." + query.name(), TIMEOUT, () -> query.call(service));
    }

    private static Object roundTrip(Compression compression) {
        var text = "quorate ".repeat(128).getBytes(StandardCharsets.US_ASCII);
        var packed = new byte[2 * text.length];
        var unpacked = new byte[text.length];
        int length = compression.isAvailable() ? compression.compress(text, text.length, 1, packed) : 0;
        if (length > 0
                && (compression.decompress(packed, 0, length, unpacked) != text.length
                        || !Arrays.equals(text, unpacked))) {
            throw new IllegalStateException("decompress does not restore the data");
        }
        return length;
    }

    private static Object collect(MetricSource source) {
        source.collect(new MetricSink() {
            @Override
            public void gauge(String name, String help, double value, String... labels) {}

            @Override
            public void counter(String name, String help, double value, String... labels) {}

            @Override
            public void histogram(String name, String help, DurationHistogram histogram, String... labels) {}
        });
        return source;
    }
}
