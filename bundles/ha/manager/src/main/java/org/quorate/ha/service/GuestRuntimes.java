package org.quorate.ha.service;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.quorate.containment.PluginFaultException;
import org.quorate.ha.control.Ports;
import org.quorate.spi.ha.MovableRuntime.StartObstacle;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.threads.Supervised;

/** Passes the operations on guests to the runtime of their type. Thread safe. */
final class GuestRuntimes implements Ports.Guests {
    private final Providers<GuardedRuntime> runtimes;
    private final Calls calls;
    private final Duration timeout;
    private final LongSupplier treeVersion;
    private final Map<String, Snapshot> snapshots = new ConcurrentHashMap<>();

    /** What a runtime has returned for one version of the cluster file system. */
    private static final class Snapshot {
        final GuardedRuntime runtime;
        final long version;
        final Map<String, Optional<String>> obstacles = new ConcurrentHashMap<>();
        final Map<String, List<String>> orders = new ConcurrentHashMap<>();
        private Optional<Map<String, String>> locations = Optional.empty();
        private boolean asked;

        Snapshot(GuardedRuntime runtime, long version) {
            this.runtime = runtime;
            this.version = version;
        }

        /** Returns empty if the runtime has failed. */
        synchronized Optional<Map<String, String>> locations() {
            if (!asked) {
                locations = GuestRuntimes.locations(runtime);
                asked = true;
            }
            return locations;
        }
    }

    private interface Call<T> {
        T on(GuardedRuntime runtime) throws InterruptedException;
    }

    GuestRuntimes(Providers<GuardedRuntime> runtimes, Calls calls, Duration timeout, LongSupplier treeVersion) {
        this.runtimes = runtimes;
        this.calls = calls;
        this.timeout = timeout;
        this.treeVersion = treeVersion;
    }

    /** Drops the references to runtimes that may have been removed. */
    void clear() {
        snapshots.clear();
    }

    @Override
    public Set<String> types() {
        return runtimes.types().stream()
                .filter(type ->
                        runtimes.of(type).filter(GuardedRuntime::isMovable).isPresent())
                .collect(Collectors.toSet());
    }

    private Optional<Snapshot> snapshot(String service) {
        var type = Runtimes.type(service);
        var runtime = runtimes.of(type).filter(GuardedRuntime::isMovable).orElse(null);
        if (runtime == null) {
            return Optional.empty();
        }
        long version = treeVersion.getAsLong();
        var known = snapshots.get(type);
        if (known == null || known.version != version || !known.runtime.equals(runtime)) {
            known = new Snapshot(runtime, version);
            snapshots.put(type, known);
        }
        return Optional.of(known);
    }

    private static Optional<Map<String, String>> locations(GuardedRuntime runtime) {
        try {
            return Optional.of(runtime.locations());
        } catch (PluginFaultException _) {
            return Optional.empty(); // it has been reported
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> location(String service) {
        return snapshot(service)
                .flatMap(Snapshot::locations)
                .map(locations -> locations.getOrDefault(Runtimes.name(service), ""));
    }

    @Override
    public Map<String, String> locations(Collection<String> services) {
        var byType = new HashMap<String, Optional<Map<String, String>>>();
        var found = new HashMap<String, String>();
        for (var service : services) {
            byType.computeIfAbsent(
                            Runtimes.type(service), _ -> snapshot(service).flatMap(Snapshot::locations))
                    .ifPresent(locations -> found.put(service, locations.getOrDefault(Runtimes.name(service), "")));
        }
        return found;
    }

    @Override
    public void findStopped(Collection<String> services, Consumer<Set<String>> done) {
        Thread.ofVirtual().name("quorate-ha-stopped").start(Supervised.logged(() -> {
            var byType = new HashMap<String, Optional<Set<String>>>();
            done.accept(services.stream()
                    .filter(service -> byType.computeIfAbsent(Runtimes.type(service), this::mayRun)
                            .filter(names -> !names.contains(Runtimes.name(service)))
                            .isPresent())
                    .collect(Collectors.toSet()));
        }));
    }

    private Optional<Set<String>> mayRun(String type) {
        var runtime = runtimes.of(type).filter(GuardedRuntime::isMovable);
        try {
            return runtime.isEmpty() ? Optional.empty() : runtime.get().mayRun();
        } catch (PluginFaultException _) {
            return Optional.empty(); // it has been reported
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> recoveryObstacle(String service, String node) {
        return snapshot(service)
                .map(known -> known.obstacles.computeIfAbsent(
                        service + " " + node, _ -> obstacle(known.runtime, service, node)))
                .orElse(Optional.of(Runtimes.noPlugin(service)));
    }

    private static Optional<String> obstacle(GuardedRuntime runtime, String service, String node) {
        try {
            return runtime.recoveryObstacle(Runtimes.name(service), node);
        } catch (PluginFaultException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.of(Calls.ABORTED);
        }
    }

    @Override
    public List<String> recoveryOrder(String service) {
        return snapshot(service)
                .map(known -> known.orders.computeIfAbsent(service, _ -> order(known.runtime, service)))
                .orElse(List.of());
    }

    private static List<String> order(GuardedRuntime runtime, String service) {
        try {
            return runtime.recoveryOrder(Runtimes.name(service));
        } catch (PluginFaultException _) {
            return List.of(); // it has been reported
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** A runtime that is missing or fails has no obstacle, so that the start reports the fault. */
    @Override
    public void checkStart(String service, Consumer<Optional<StartObstacle>> done) {
        Thread.ofVirtual().name("quorate-ha-check").start(Supervised.logged(() -> {
            Optional<StartObstacle> obstacle = Optional.empty();
            try {
                var runtime = runtimes.await(Runtimes.type(service)).filter(GuardedRuntime::isMovable);
                if (runtime.isPresent()) {
                    obstacle = runtime.get().startObstacle(Runtimes.name(service));
                }
            } catch (PluginFaultException _) {
                // it has been reported
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                done.accept(obstacle);
            }
        }));
    }

    @Override
    public void move(String service, String target, boolean live, Consumer<String> done) {
        begin(service, runtime -> runtime.move(service, target, live, timeout), reason -> reason, done);
    }

    @Override
    public void recover(String service, String source, Consumer<String> done) {
        begin(service, runtime -> runtime.recover(service, source, timeout), reason -> reason, done);
    }

    /** A missing runtime is no proof that a guest has stopped. */
    @Override
    public void stop(String service, Duration grace, Consumer<ResourceAnswer> done) {
        begin(
                service,
                runtime -> runtime.shutdown(service, grace, timeout),
                reason -> new ResourceAnswer.Failed(reason, Remedy.HERE),
                done);
    }

    private <T> void begin(String service, Call<T> call, Function<String, T> failure, Consumer<T> done) {
        calls.begin(
                service,
                () -> {
                    var runtime = runtimes.await(Runtimes.type(service)).filter(GuardedRuntime::isMovable);
                    return runtime.isEmpty() ? failure.apply(Runtimes.noPlugin(service)) : call.on(runtime.get());
                },
                failure.apply(Calls.ABORTED),
                done);
    }

    @Override
    public void abort(String service) {
        calls.abort(service);
    }
}
