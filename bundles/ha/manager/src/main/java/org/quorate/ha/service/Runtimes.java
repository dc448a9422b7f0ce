package org.quorate.ha.service;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Duty;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceRuntime;

/** The runtimes that are there. */
final class Runtimes implements Ports.Agents {
    /** Bundles come one after the other, and go for a moment when they are updated. */
    private static final long MAX_AWAY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Map<ResourceRuntime, Known> runtimes = new ConcurrentHashMap<>();
    private final Map<String, Long> missing = new ConcurrentHashMap<>();

    private final Duration timeout;

    private record Known(String type, int ranking) {}

    /** Gives each call this timeout. */
    Runtimes(Duration timeout) {
        this.timeout = timeout;
    }

    void add(ResourceRuntime runtime, Map<String, ?> properties) {
        int ranking = properties.get("service.ranking") instanceof Integer number ? number : 0;
        runtimes.put(runtime, new Known(String.valueOf(properties.get(ResourceRuntime.TYPE)), ranking));
    }

    void remove(ResourceRuntime runtime) {
        runtimes.remove(runtime);
    }

    private Optional<ResourceRuntime> of(String service) {
        return runtimes.entrySet().stream()
                .filter(entry -> entry.getValue().type().equals(type(service)))
                .max(Comparator.comparingInt(entry -> entry.getValue().ranking()))
                .map(Map.Entry::getKey);
    }

    private static String type(String service) {
        return service.substring(0, service.indexOf(':'));
    }

    @Override
    public boolean isMissing(String service) {
        return of(service).isEmpty();
    }

    @Override
    public boolean isAwaited(String service) {
        if (!isMissing(service)) {
            missing.remove(type(service));
            return false;
        }
        long now = System.nanoTime();
        return now - missing.computeIfAbsent(type(service), _ -> now) < MAX_AWAY_NANOS;
    }

    @Override
    public void begin(Duty duty, String service, Map<String, String> options, Consumer<ResourceAnswer> done) {
        Thread.ofVirtual().name("quorate-ha-" + service).start(() -> done.accept(call(duty, service, options)));
    }

    /**
     * Has the runtime of a service do something, and waits for it. Whatever happens there is an answer.
     *
     * @param service its id
     */
    private ResourceAnswer call(Duty duty, String service, Map<String, String> options) {
        var type = type(service);
        var runtime = of(service);
        if (runtime.isEmpty()) {
            return new ResourceAnswer.Failed(
                    "this node has no plugin for services of type '" + type + "'", Remedy.ELSEWHERE);
        }
        var resource = new Resource(service.substring(type.length() + 1), options);
        try {
            return switch (duty) {
                case START -> runtime.get().start(resource, timeout);
                case STOP -> runtime.get().stop(resource, timeout);
                case NONE, PROBE, RESUME, CLAIM, RELEASE -> runtime.get().monitor(resource, timeout);
            };
        } catch (InterruptedException | RuntimeException | Error e) { // it may be anybody's
            return new ResourceAnswer.Failed("its bundle failed: " + e, Remedy.HERE);
        }
    }
}
