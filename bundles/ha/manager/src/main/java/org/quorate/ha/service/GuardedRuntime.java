package org.quorate.ha.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.ha.ServiceType;
import org.quorate.ha.manager.Duty;
import org.quorate.spi.ha.MovableRuntime;
import org.quorate.spi.ha.MovableRuntime.StartObstacle;
import org.quorate.spi.ha.Operation;
import org.quorate.spi.ha.OptionProblem;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;

/**
 * One registration of a runtime. Every call that can block has a deadline. Thread safe.
 *
 * <p>An abandoned start can take effect at any time. Until it returns, every other call for that service fails, also after an update of
 * the runtime or of HA. The service thus never counts as stopped, and this node keeps its claim.
 */
final class GuardedRuntime {
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration OBSTACLE_TIMEOUT = Duration.ofMinutes(2);

    /** Lets a runtime that observes its timeout report the reason itself. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** Keeps a plugin's times within the range of nanosecond arithmetic. */
    private static final Duration MAX_TIME = Duration.ofDays(365);

    private final ResourceRuntime runtime;
    private final PluginOrigin origin;
    private final boolean warnsOnly;
    private final boolean restartsInPlace;
    private final ProcessMemory memory;
    private final String id = UUID.randomUUID().toString();
    private volatile @Nullable RuntimeMetadata metadata;

    /**
     * An invalid option.
     *
     * @param key empty if the problem concerns no single line
     */
    record Problem(String key, String message) {}

    GuardedRuntime(ResourceRuntime runtime, Map<String, ?> properties, ProcessMemory memory) {
        this.runtime = runtime;
        this.warnsOnly = Boolean.parseBoolean(String.valueOf(properties.get(ResourceRuntime.WARN_ONLY)));
        this.restartsInPlace = Boolean.parseBoolean(String.valueOf(properties.get(ResourceRuntime.RESTARTS_IN_PLACE)));
        this.origin = PluginOrigin.of(runtime);
        this.memory = memory;
    }

    /** Returns whether the runtime has the property {@link ResourceRuntime#WARN_ONLY}. */
    boolean warnsOnly() {
        return warnsOnly;
    }

    boolean restartsInPlace() {
        return restartsInPlace;
    }

    private RuntimeMetadata metadata() throws PluginFaultException, InterruptedException {
        var known = metadata;
        if (known == null) {
            known = PluginCalls.call(origin, "ResourceRuntime.metadata", QUERY_TIMEOUT, runtime::metadata);
            metadata = known;
        }
        return known;
    }

    /** The built-in runtimes of guests answer a query from memory, so it needs no thread. There can be several for each guest in a poll. */
    private <T> T query(String operation, PluginCalls.Call<T> call) throws PluginFaultException, InterruptedException {
        if (!origin.builtIn() || !isMovable()) {
            return PluginCalls.call(origin, operation, QUERY_TIMEOUT, call);
        }
        try {
            return Objects.requireNonNull(call.call());
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | LinkageError e) {
            throw PluginFaults.threw(origin, operation, e);
        }
    }

    private Resource withDefaults(Resource resource) throws PluginFaultException, InterruptedException {
        var options = new HashMap<>(resource.options());
        for (var option : metadata().options()) {
            option.defaultValue().ifPresent(value -> options.putIfAbsent(option.name(), value));
        }
        return new Resource(resource.name(), options);
    }

    ServiceType describe(String type) throws InterruptedException {
        try {
            var declared = metadata();
            var options = declared.options().stream()
                    .map(option -> new ServiceType.Option(
                            option.name(), option.description(), option.required(), option.defaultValue()))
                    .toList();
            return new ServiceType(
                    type, origin.toString(), declared.description(), options, declared.acceptsOtherOptions());
        } catch (PluginFaultException e) {
            return new ServiceType(type, origin.toString(), "unusable: " + e.getMessage(), List.of(), false);
        }
    }

    /** Checks the options against the metadata and, if they match it, lets the runtime check their values. */
    List<Problem> validate(Resource resource) throws PluginFaultException, InterruptedException {
        var declared = metadata();
        var names =
                declared.options().stream().map(RuntimeMetadata.Option::name).toList();
        var problems = new ArrayList<Problem>();
        resource.options().keySet().stream()
                .filter(key -> !declared.acceptsOtherOptions() && !names.contains(key))
                .sorted()
                .forEach(key -> problems.add(new Problem(
                        key, "unknown option '" + key + "'; remove it ('quorate ha types' lists the options)")));
        declared.options().stream()
                .filter(option -> option.required() && !resource.options().containsKey(option.name()))
                .forEach(option -> problems.add(new Problem(
                        "",
                        "the required option '" + option.name() + "' is missing; set it (" + option.description()
                                + ")")));
        if (!problems.isEmpty()) {
            return problems;
        }
        var complete = withDefaults(resource);
        return query("ResourceRuntime.validate", () -> {
            var messages = runtime.validate(complete);
            return messages == null
                    ? null
                    : List.copyOf(messages).stream()
                            .map(message -> new Problem("", message))
                            .toList();
        });
    }

    List<OptionProblem> inspect(Resource resource) throws PluginFaultException, InterruptedException {
        var complete = withDefaults(resource);
        return query("ResourceRuntime.inspect", () -> List.copyOf(runtime.inspect(complete)));
    }

    /** The times that apply to an operation on a resource. */
    record Timing(Duration timeout, Duration interval) {}

    /** Asks the runtime for its times. A fault has been reported, and must not prevent a stop, so the defaults then apply. */
    Timing timing(Resource resource, Operation operation, Timing defaults) throws InterruptedException {
        try {
            var complete = withDefaults(resource);
            return query(
                    "ResourceRuntime.timeout",
                    () -> new Timing(
                            bounded(runtime.timeout(complete, operation, defaults.timeout()), defaults.timeout()),
                            bounded(runtime.monitorInterval(complete), defaults.interval())));
        } catch (PluginFaultException _) {
            return defaults;
        }
    }

    private static Duration bounded(Optional<Duration> time, Duration fallback) {
        return time.filter(Duration::isPositive)
                .map(value -> value.compareTo(MAX_TIME) > 0 ? MAX_TIME : value)
                .orElse(fallback);
    }

    /** Performs a duty. A fault of the runtime is a failure that leaves the state of the service unknown. */
    ResourceAnswer call(Duty duty, String service, Resource resource, Timing timing) throws InterruptedException {
        boolean changes = duty == Duty.START || duty == Duty.STOP;
        try (var change = memory.reserve(changeKey(service), timing.timeout()).orElse(null)) {
            if (change == null) {
                return blocked("start or stop");
            }
            if (changes) {
                return call(duty, resource, timing, change);
            }
            // A blocked probe must not prevent a stop, and must not use up more than one thread.
            try (var probe =
                    memory.reserve("probe." + id + "." + service, Duration.ZERO).orElse(null)) {
                return probe == null ? blocked("probe") : call(duty, resource, timing, probe);
            }
        }
    }

    /** Returns the key that a start or stop of the service reserves. */
    static String changeKey(String service) {
        return "change." + service;
    }

    static Failed blocked(String call) {
        return new Failed(
                "an earlier " + call + " has not returned; if it never does, restart the node's process", Remedy.HERE);
    }

    private ResourceAnswer call(Duty duty, Resource resource, Timing timing, ProcessMemory.Reservation reservation)
            throws InterruptedException {
        var timeout = timing.timeout();
        var method = duty == Duty.START ? "start" : duty == Duty.STOP ? "stop" : "monitor";
        try {
            var complete = withDefaults(resource);
            PluginCalls.Call<ResourceAnswer> call = () -> switch (duty) {
                case START -> runtime.start(complete, timeout);
                case STOP -> runtime.stop(complete, timeout);
                case NONE -> runtime.monitor(complete, timeout, timing.interval());
                case PROBE, RESUME, CLAIM, RELEASE -> runtime.monitor(complete, timeout);
            };
            var answer = PluginCalls.call(
                    origin, "ResourceRuntime." + method, timeout.plus(GRACE), reservation.during(call));
            return checked(answer);
        } catch (PluginFaultException e) {
            return new Failed(String.valueOf(e.getMessage()), Remedy.HERE);
        }
    }

    private ResourceAnswer checked(ResourceAnswer answer) {
        return answer instanceof Failed(var reason, var remedy) && (reason == null || remedy == null)
                ? new Failed("plugin " + origin + " returned an incomplete failure: " + reason, Remedy.HERE)
                : answer;
    }

    // ---- guests; only for a runtime that isMovable

    boolean isMovable() {
        return runtime instanceof MovableRuntime;
    }

    private MovableRuntime movable() {
        return (MovableRuntime) runtime;
    }

    Map<String, String> locations() throws PluginFaultException, InterruptedException {
        return query("MovableRuntime.locations", () -> Map.copyOf(movable().locations()));
    }

    Optional<Set<String>> mayRun() throws PluginFaultException, InterruptedException {
        return PluginCalls.call(
                origin,
                "MovableRuntime.mayRun",
                QUERY_TIMEOUT,
                () -> movable().mayRun().map(Set::copyOf));
    }

    Optional<String> recoveryObstacle(String name, String node) throws PluginFaultException, InterruptedException {
        return query("MovableRuntime.recoveryObstacle", () -> movable().recoveryObstacle(name, node));
    }

    List<String> recoveryOrder(String name) throws PluginFaultException, InterruptedException {
        return query("MovableRuntime.recoveryOrder", () -> List.copyOf(movable().recoveryOrder(name)));
    }

    Optional<StartObstacle> startObstacle(String name) throws PluginFaultException, InterruptedException {
        return PluginCalls.call(
                origin,
                "MovableRuntime.startObstacle",
                OBSTACLE_TIMEOUT,
                () -> movable()
                        .startObstacle(name)
                        .filter(each -> !each.reason().isEmpty()));
    }

    /** Returns why the move failed; empty if it succeeded. */
    String move(String service, String target, boolean live, Duration fallback) throws InterruptedException {
        var timeout = timeout(service, Operation.MOVE, fallback);
        return problem(change(
                service,
                "move",
                timeout,
                () -> movable().move(Runtimes.name(service), target, live, timeout),
                Optional::of));
    }

    /** Returns why the recovery failed; empty if it succeeded. */
    String recover(String service, String source, Duration fallback) throws InterruptedException {
        var timeout = timeout(service, Operation.MOVE, fallback);
        return problem(change(
                service,
                "recover",
                timeout,
                () -> movable().recover(Runtimes.name(service), source, timeout),
                Optional::of));
    }

    private static String problem(Optional<String> failure) {
        return failure.map(reason -> reason.isEmpty() ? "the plugin gave no reason" : reason)
                .orElse("");
    }

    ResourceAnswer shutdown(String service, Duration grace, Duration fallback) throws InterruptedException {
        var timeout = timeout(service, Operation.STOP, fallback).plus(grace);
        return checked(change(
                service,
                "shutdown",
                timeout,
                () -> movable().shutdown(Runtimes.name(service), grace, timeout),
                reason -> new Failed(reason, Remedy.HERE)));
    }

    private Duration timeout(String service, Operation operation, Duration fallback) throws InterruptedException {
        return timing(new Resource(Runtimes.name(service), Map.of()), operation, new Timing(fallback, fallback))
                .timeout();
    }

    private <T> T change(
            String service, String method, Duration timeout, PluginCalls.Call<T> call, Function<String, T> failure)
            throws InterruptedException {
        try (var change = memory.reserve(changeKey(service), timeout).orElse(null)) {
            return change == null
                    ? failure.apply(blocked("operation").reason())
                    : PluginCalls.call(origin, "MovableRuntime." + method, timeout.plus(GRACE), change.during(call));
        } catch (PluginFaultException e) {
            return failure.apply(String.valueOf(e.getMessage()));
        }
    }
}
