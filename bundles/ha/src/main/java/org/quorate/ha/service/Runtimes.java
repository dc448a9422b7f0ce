package org.quorate.ha.service;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.quorate.ha.manager.Duty;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceRuntime;

/** The runtimes that are there. */
final class Runtimes {
    /** Bundles come one after the other, and go for a moment when they are updated. */
    private static final long MAX_AWAY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Map<ResourceRuntime, Known> runtimes = new ConcurrentHashMap<>();
    private final Map<String, Long> missing = new ConcurrentHashMap<>();

    private record Known(String type, int ranking) {}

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

    boolean isMissing(String service) {
        return of(service).isEmpty();
    }

    /** Whether the runtime of a service is not there now, and may come soon. */
    boolean isAwaited(String service) {
        if (!isMissing(service)) {
            missing.remove(type(service));
            return false;
        }
        long now = System.nanoTime();
        return now - missing.computeIfAbsent(type(service), _ -> now) < MAX_AWAY_NANOS;
    }

    /**
     * Has the runtime of a service do something, and waits for it. Whatever happens there is an answer.
     *
     * @param service its id
     */
    ResourceAnswer call(Duty duty, String service, Map<String, String> options, Duration patience) {
        var type = type(service);
        var runtime = of(service);
        if (runtime.isEmpty()) {
            return new ResourceAnswer.Failed(
                    "this node has no bundle for services of type '" + type + "'", Remedy.ELSEWHERE);
        }
        var resource = new Resource(service.substring(type.length() + 1), options);
        try {
            return switch (duty) {
                case START -> runtime.get().start(resource, patience);
                case STOP -> runtime.get().stop(resource, patience);
                case NONE, PROBE, CLAIM, RELEASE -> runtime.get().monitor(resource, patience);
            };
        } catch (InterruptedException | RuntimeException | Error e) { // it may be anybody's
            return new ResourceAnswer.Failed("its bundle failed: " + e, Remedy.HERE);
        }
    }
}
