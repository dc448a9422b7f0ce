package org.quorate.ha.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.ha.ServiceType;
import org.quorate.ha.manager.Duty;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;

/**
 * One registration of a runtime. Every call has a deadline. Thread safe.
 *
 * <p>An abandoned start can take effect at any time. Until it returns, every other call for that service fails, also after an update of
 * the runtime or of HA. The service thus never counts as stopped, and this node keeps its claim.
 */
final class GuardedRuntime {
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

    /** Lets a runtime that observes its timeout report the reason itself. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final ResourceRuntime runtime;
    private final PluginOrigin origin;
    private final boolean warnsOnly;
    private final ProcessMemory memory;
    private final String id = UUID.randomUUID().toString();
    private volatile @Nullable RuntimeMetadata metadata;

    /**
     * An invalid option.
     *
     * @param key empty if the problem concerns no single line
     */
    record Problem(String key, String message) {}

    GuardedRuntime(ResourceRuntime runtime, boolean warnsOnly, ProcessMemory memory) {
        this.runtime = runtime;
        this.warnsOnly = warnsOnly;
        this.origin = PluginOrigin.of(runtime);
        this.memory = memory;
    }

    /** Returns whether the runtime has the property {@link ResourceRuntime#WARN_ONLY}. */
    boolean warnsOnly() {
        return warnsOnly;
    }

    private RuntimeMetadata metadata() throws PluginFaultException, InterruptedException {
        var known = metadata;
        if (known == null) {
            known = PluginCalls.call(origin, "ResourceRuntime.metadata", QUERY_TIMEOUT, runtime::metadata);
            metadata = known;
        }
        return known;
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
                .forEach(key -> problems.add(
                        new Problem(key, "unknown option '" + key + "'; remove it ('ha:types' lists the options)")));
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
        return PluginCalls.call(origin, "ResourceRuntime.validate", QUERY_TIMEOUT, () -> {
            var messages = runtime.validate(complete);
            return messages == null
                    ? null
                    : List.copyOf(messages).stream()
                            .map(message -> new Problem("", message))
                            .toList();
        });
    }

    /** Performs a duty. A fault of the runtime is a failure that leaves the state of the service unknown. */
    ResourceAnswer call(Duty duty, String service, Resource resource, Duration timeout) throws InterruptedException {
        boolean changes = duty == Duty.START || duty == Duty.STOP;
        try (var change = memory.reserve(changeKey(service), timeout).orElse(null)) {
            if (change == null) {
                return blocked("start or stop");
            }
            if (changes) {
                return call(duty, resource, timeout, change);
            }
            // A blocked probe must not prevent a stop, and must not use up more than one thread.
            try (var probe =
                    memory.reserve("probe." + id + "." + service, Duration.ZERO).orElse(null)) {
                return probe == null ? blocked("probe") : call(duty, resource, timeout, probe);
            }
        }
    }

    /** Returns the key that a start or stop of the service reserves. */
    static String changeKey(String service) {
        return "change." + service;
    }

    static ResourceAnswer blocked(String call) {
        return new Failed(
                "an earlier " + call + " has not returned; if it never does, restart the node's process", Remedy.HERE);
    }

    private ResourceAnswer call(Duty duty, Resource resource, Duration timeout, ProcessMemory.Reservation reservation)
            throws InterruptedException {
        var method = duty == Duty.START ? "start" : duty == Duty.STOP ? "stop" : "monitor";
        try {
            var complete = withDefaults(resource);
            PluginCalls.Call<ResourceAnswer> call = () -> switch (duty) {
                case START -> runtime.start(complete, timeout);
                case STOP -> runtime.stop(complete, timeout);
                case NONE, PROBE, RESUME, CLAIM, RELEASE -> runtime.monitor(complete, timeout);
            };
            var answer = PluginCalls.call(
                    origin, "ResourceRuntime." + method, timeout.plus(GRACE), reservation.during(call));
            return answer instanceof Failed(var reason, var remedy) && (reason == null || remedy == null)
                    ? new Failed("plugin " + origin + " returned an incomplete failure: " + reason, Remedy.HERE)
                    : answer;
        } catch (PluginFaultException e) {
            return new Failed(String.valueOf(e.getMessage()), Remedy.HERE);
        }
    }
}
