package org.quorate.ha.ocf;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One agent with its options: a service of type {@code ocf}, a member of a group, or an instance of a promotable service.
 *
 * @param type the type of the service
 * @param instance the value of {@code OCF_RESOURCE_INSTANCE}
 * @param prefix precedes the keys of the options in the file
 * @param variables additional environment variables
 */
record Primitive(
        String type, String instance, String prefix, Map<String, String> options, Map<String, String> variables) {
    static final String AGENT = "agent";
    static final String INTERVAL = "op_monitor_interval";
    static final String DEPTH = "op_monitor_depth";
    static final String PARAMETER = "OCF_RESKEY_";
    static final String META = PARAMETER + "CRM_meta_";

    /** The options that are not parameters of the agent. */
    static final Set<String> KEYS = Stream.concat(
                    Stream.of(AGENT, INTERVAL, DEPTH),
                    Stream.of(Action.values()).map(Action::timeoutKey))
            .collect(Collectors.toUnmodifiableSet());

    String agentName() {
        return options.getOrDefault(AGENT, "");
    }

    Optional<Duration> time(String key) {
        return Durations.parse(options.get(key));
    }

    Optional<String> depth() {
        return Optional.ofNullable(options.get(DEPTH)).filter(Set.of("0", "10", "20")::contains);
    }

    /** Returns the variables of an action. The interval is zero except for a recurring monitor. */
    Map<String, String> environment(OcfAgent agent, Duration timeout, Duration interval) {
        var all = new HashMap<>(agent.environment(instance));
        all.putAll(variables);
        options.forEach((key, value) -> {
            if (!KEYS.contains(key)) {
                all.put(key.startsWith(PARAMETER) ? key : PARAMETER + key, value);
            }
        });
        all.put(META + "timeout", Long.toString(timeout.toMillis()));
        all.put(META + "interval", Long.toString(interval.toMillis()));
        var depth = interval.isZero() ? "0" : depth().orElse("0");
        all.put("OCF_CHECK_LEVEL", depth);
        if (!interval.isZero()) {
            all.put(META + "depth", depth);
        }
        return all;
    }
}
