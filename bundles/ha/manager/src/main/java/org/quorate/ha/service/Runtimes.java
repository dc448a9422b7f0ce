package org.quorate.ha.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.quorate.containment.PluginFaultException;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceType;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Duty;
import org.quorate.spi.ha.Operation;
import org.quorate.spi.ha.OptionProblem;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceRuntime;

/** Passes each call for a service to the runtime of its type. Thread safe. */
final class Runtimes implements Ports.Agents {
    private final Providers<GuardedRuntime> runtimes = new Providers<>(ResourceRuntime.TYPE);
    private final Calls calls = new Calls();
    private final GuardedRuntime.Timing defaults;
    private final GuestRuntimes guests;

    /** The monitor intervals of the running services. */
    private final Map<String, Duration> intervals = new ConcurrentHashMap<>();

    private final ProcessMemory memory;

    /**
     * Creates the dispatcher.
     *
     * @param defaults apply where a runtime has no times of its own
     * @param treeVersion returns the version of the cluster file system
     */
    Runtimes(GuardedRuntime.Timing defaults, ProcessMemory memory, LongSupplier treeVersion) {
        this.defaults = defaults;
        this.guests = new GuestRuntimes(runtimes, calls, defaults.timeout(), treeVersion);
        this.memory = memory;
    }

    void add(ResourceRuntime runtime, Map<String, ?> properties) {
        runtimes.add(runtime, new GuardedRuntime(runtime, properties, memory), properties);
    }

    void remove(ResourceRuntime runtime) {
        runtimes.remove(runtime);
        guests.clear();
    }

    void close() {
        runtimes.close();
    }

    /** Returns a number that changes whenever a runtime is added or removed. */
    long changes() {
        return runtimes.changes();
    }

    List<ServiceType> types() throws InterruptedException {
        var types = new ArrayList<ServiceType>();
        for (var type : runtimes.types()) {
            var runtime = runtimes.of(type);
            if (runtime.isPresent()) {
                types.add(runtime.get().describe(type));
            }
        }
        return types;
    }

    /** Returns whether commands accept invalid options for a type. */
    boolean warnsOnly(String type) {
        return runtimes.of(type).filter(GuardedRuntime::warnsOnly).isPresent();
    }

    /** Returns the invalid options of a service. There are none if this node lacks the runtime, which other nodes may have. */
    List<GuardedRuntime.Problem> validate(ResourceConfig service) throws PluginFaultException, InterruptedException {
        var runtime = runtimes.of(service.type());
        boolean placeholder = service.requested() == RequestedState.IGNORED
                && service.options().isEmpty();
        return runtime.isEmpty() || placeholder
                ? List.of()
                : runtime.get().validate(new Resource(service.name(), service.options()));
    }

    /** Asks the runtime for the state of a service, and returns why it cannot tell. HA does not receive the result. */
    Optional<String> probe(ResourceConfig service) throws InterruptedException {
        var runtime = runtimes.of(service.type()).orElse(null);
        if (runtime == null) {
            return Optional.of(noPlugin(service.id()));
        }
        var resource = new Resource(service.name(), service.options());
        var timing = runtime.timing(resource, Operation.PROBE, defaults);
        return runtime.call(Duty.PROBE, service.id(), resource, timing) instanceof ResourceAnswer.Failed failed
                ? Optional.of(failed.reason())
                : Optional.empty();
    }

    /** Returns what the runtime finds on this machine about a service with valid options. */
    List<OptionProblem> inspect(ResourceConfig service) throws PluginFaultException, InterruptedException {
        var runtime = runtimes.of(service.type());
        return runtime.isEmpty() || service.options().isEmpty()
                ? List.of()
                : runtime.get().inspect(new Resource(service.name(), service.options()));
    }

    /** Reports a stop that may take longer than an isolated node has before its watchdog resets it. Guests are stopped by force. */
    Optional<String> watchdogConflict(ResourceConfig service) throws InterruptedException {
        var runtime = runtimes.of(service.type()).orElse(null);
        if (runtime == null || runtime.isMovable()) {
            return Optional.empty();
        }
        var stop = runtime.timing(new Resource(service.name(), service.options()), Operation.STOP, defaults)
                .timeout();
        return stop.compareTo(defaults.timeout()) <= 0
                ? Optional.empty()
                : Optional.of("a stop may take " + stop.toSeconds()
                        + " s, but the watchdog resets an isolated node whose stop takes "
                        + defaults.timeout().toSeconds()
                        + " s; lower the stop timeout (with a watchdog, timeout.seconds must not exceed 60)");
    }

    @Override
    public boolean restartsInPlace(String service) {
        return runtimes.of(type(service))
                .filter(GuardedRuntime::restartsInPlace)
                .isPresent();
    }

    static String name(String service) {
        return service.substring(service.indexOf(':') + 1);
    }

    static String type(String service) {
        return service.substring(0, service.indexOf(':'));
    }

    static String noPlugin(String service) {
        return "this node has no plugin for services of type '" + type(service) + "'";
    }

    @Override
    public boolean isMissing(String service) {
        return runtimes.of(type(service)).isEmpty();
    }

    @Override
    public boolean isAwaited(String service) {
        return runtimes.isAwaited(type(service));
    }

    @Override
    public void begin(Duty duty, String service, Map<String, String> options, Consumer<ResourceAnswer> done) {
        calls.begin(
                service,
                () -> call(duty, service, options),
                new ResourceAnswer.Failed(Calls.ABORTED, Remedy.HERE),
                done);
    }

    @Override
    public Optional<Duration> monitorInterval(String service) {
        return Optional.ofNullable(intervals.get(service));
    }

    @Override
    public Ports.Guests guests() {
        return guests;
    }

    /** Repeats a call whose runtime was replaced meanwhile, so that an update is not taken for a failure of the service. */
    private ResourceAnswer call(Duty duty, String service, Map<String, String> options) throws InterruptedException {
        var type = type(service);
        var resource = new Resource(name(service), options);
        var runtime = runtimes.await(type);
        if (runtime.isEmpty()) {
            return missing(service);
        }
        while (true) {
            var timing = runtime.get().timing(resource, operation(duty), defaults);
            var answer = runtime.get().call(duty, service, resource, timing);
            intervals.compute(service, (_, _) -> answer instanceof ResourceAnswer.Running ? timing.interval() : null);
            boolean expected = duty == Duty.STOP
                    ? answer instanceof ResourceAnswer.Stopped
                    : answer instanceof ResourceAnswer.Running;
            Optional<GuardedRuntime> successor = expected ? runtime : runtimes.await(type);
            if (successor.isEmpty() || successor.equals(runtime)) {
                return answer;
            }
            runtime = successor;
        }
    }

    private static Operation operation(Duty duty) {
        return switch (duty) {
            case START -> Operation.START;
            case STOP -> Operation.STOP;
            case NONE -> Operation.MONITOR;
            case PROBE, RESUME, CLAIM, RELEASE -> Operation.PROBE;
        };
    }

    /** A missing runtime can count as proof that nothing runs, which is false while a start of the removed one is under way. */
    private ResourceAnswer missing(String service) throws InterruptedException {
        try (var idle =
                memory.reserve(GuardedRuntime.changeKey(service), Duration.ZERO).orElse(null)) {
            return idle == null
                    ? GuardedRuntime.blocked("start or stop")
                    : new ResourceAnswer.Failed(noPlugin(service), Remedy.ELSEWHERE);
        }
    }
}
