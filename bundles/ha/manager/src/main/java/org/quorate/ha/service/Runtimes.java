package org.quorate.ha.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.containment.PluginFaultException;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceType;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Duty;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.threads.Supervised;

/** Passes each call for a service to the runtime of its type. Thread safe. */
final class Runtimes implements Ports.Agents {
    private final Providers<GuardedRuntime> runtimes = new Providers<>(ResourceRuntime.TYPE);
    private final Duration timeout;
    private final ProcessMemory memory;

    /** Gives each call this timeout. */
    Runtimes(Duration timeout, ProcessMemory memory) {
        this.timeout = timeout;
        this.memory = memory;
    }

    void add(ResourceRuntime runtime, Map<String, ?> properties) {
        boolean warnsOnly = Boolean.parseBoolean(String.valueOf(properties.get(ResourceRuntime.WARN_ONLY)));
        runtimes.add(runtime, new GuardedRuntime(runtime, warnsOnly, memory), properties);
    }

    void remove(ResourceRuntime runtime) {
        runtimes.remove(runtime);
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

    private static String type(String service) {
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
        Thread.ofVirtual().name("quorate-ha-" + service).start(Supervised.logged(() -> {
            ResourceAnswer answer = new ResourceAnswer.Failed("the call was aborted; see the log", Remedy.HERE);
            try {
                answer = call(duty, service, options);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                done.accept(answer);
            }
        }));
    }

    /** Repeats a call whose runtime was replaced meanwhile, so that an update is not taken for a failure of the service. */
    private ResourceAnswer call(Duty duty, String service, Map<String, String> options) throws InterruptedException {
        var type = type(service);
        var resource = new Resource(service.substring(type.length() + 1), options);
        var runtime = runtimes.await(type);
        if (runtime.isEmpty()) {
            return missing(service);
        }
        while (true) {
            var answer = runtime.get().call(duty, service, resource, timeout);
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
