package org.quorate.fence.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.osgi.framework.FrameworkUtil;
import org.quorate.fence.FenceAgentInfo;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.node.demand.NodeStart;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;
import org.quorate.support.ProductPart;

/** The registered agents. Thread safe. */
final class Agents {
    private static final String RANKING = "service.ranking";

    /** Longer than the time that an external program has for its metadata. */
    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(25);

    /** How long an agent that was unregistered is expected back, because its bundle is being updated. */
    private static final long UPDATE_NANOS = TimeUnit.SECONDS.toNanos(10);

    // Guarded by this. Keyed by identity, because hashCode and equals are plugin code.

    private final Map<FenceAgent, Registration> agents = new IdentityHashMap<>();
    private final Map<String, Long> removedNanos = new HashMap<>();
    private final Set<String> changed = new HashSet<>();
    private boolean closed;

    private record Registration(GuardedAgent agent, List<String> names, int ranking) {}

    synchronized void add(FenceAgent agent, Map<String, ?> properties) {
        int ranking = properties.get(RANKING) instanceof Integer number ? number : 0;
        var names = properties.get(FenceAgent.NAME) instanceof String[] several
                ? List.of(several)
                : List.of(String.valueOf(properties.get(FenceAgent.NAME)));
        boolean checks = Boolean.parseBoolean(String.valueOf(properties.get(FenceAgent.CHECKS_REQUIRED)));
        agents.put(agent, new Registration(new GuardedAgent(agent, checks), names, ranking));
        changed.addAll(names);
        notifyAll();
    }

    synchronized void remove(FenceAgent agent) {
        var removed = closed ? null : agents.remove(agent);
        if (removed != null) {
            changed.addAll(removed.names());
            removed.names().forEach(name -> removedNanos.put(name, System.nanoTime()));
        }
    }

    /** Returns the names of the agents that were registered or unregistered since the last call. */
    synchronized Set<String> takeChanged() {
        var names = Set.copyOf(changed);
        changed.clear();
        return names;
    }

    /** Keeps the current agents, so that an attempt that is under way can finish while the fencing bundle is updated. */
    synchronized void close() {
        closed = true;
    }

    synchronized boolean isRegistered(GuardedAgent agent) {
        return agents.values().stream().anyMatch(registration -> registration.agent() == agent);
    }

    /** Programs rank below the agents of bundles. */
    synchronized boolean hasProgram(String name) {
        return named(name).stream().anyMatch(registration -> registration.ranking() < 0);
    }

    /** Returns the name of the product or bundle that provides an agent; empty if none or several do. */
    synchronized Optional<String> soleProvider(String name) {
        var providers = agents.entrySet().stream()
                .filter(entry -> entry.getValue().names().contains(name))
                .flatMap(entry ->
                        Stream.ofNullable(FrameworkUtil.getBundle(entry.getKey().getClass())))
                .map(bundle -> ProductPart.at(bundle.getLocation())
                        .map(ProductPart::product)
                        .orElse(bundle.getSymbolicName()))
                .distinct()
                .toList();
        return providers.size() == 1 ? Optional.of(providers.getFirst()) : Optional.empty();
    }

    synchronized SortedSet<String> names() {
        var names = new TreeSet<String>();
        agents.values().forEach(registration -> names.addAll(registration.names()));
        return names;
    }

    /** Returns the agents of a name, highest ranking first. Waits if the last one has just been unregistered. */
    synchronized List<GuardedAgent> await(String name, Duration timeout) throws InterruptedException {
        long began = System.nanoTime();
        var removed = removedNanos.get(name);
        long limit = removed == null ? 0 : Math.min(timeout.toNanos(), removed + UPDATE_NANOS - began);
        for (long left = limit; left > 0 && named(name).isEmpty(); left = limit - (System.nanoTime() - began)) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return named(name).stream().map(Registration::agent).toList();
    }

    private List<Registration> named(String name) {
        return agents.values().stream()
                .filter(registration -> registration.names().contains(name))
                .sorted(Comparator.comparingInt(Registration::ranking).reversed())
                .toList();
    }

    /**
     * Prepares the calls to a device.
     *
     * @param password the content of the device's password file
     * @throws FenceRefusedException if no agent accepts the device's parameters within the timeout
     */
    Call call(Step step, Optional<String> password, Duration timeout)
            throws FenceRefusedException, InterruptedException {
        var chain = new AgentChain(this, step, password);
        try {
            return new Call(step.device(), chain, chain.first(timeout).traits(), step.staysOff());
        } catch (FenceAgentException e) {
            throw new FenceRefusedException("device " + step.device() + ": " + e.getMessage());
        }
    }

    /** Returns what the usable agents of a name declare. */
    List<Declaration> declarations(String name, Duration timeout) throws InterruptedException {
        var declarations = new ArrayList<Declaration>();
        for (var agent : await(name, Duration.ZERO)) {
            try {
                declarations.add(agent.declaration(metadataTimeout(timeout)));
            } catch (FenceAgentException _) {
                // Reported when a device uses the agent.
            }
        }
        return declarations;
    }

    /** Describes the agents of a name, highest ranking first. */
    List<FenceAgentInfo> describe(String name, Duration timeout) throws FenceRefusedException, InterruptedException {
        var described = new ArrayList<FenceAgentInfo>();
        for (var agent : await(name, Duration.ZERO)) {
            var provider = agent.origin().toString();
            try {
                var declaration = agent.declaration(metadataTimeout(timeout));
                var description = String.valueOf(declaration.metadata().description());
                described.add(new FenceAgentInfo(name, provider, description, declaration.describe()));
            } catch (FenceAgentException e) {
                described.add(new FenceAgentInfo(name, provider, "unusable: " + e.getMessage(), List.of()));
            }
        }
        if (described.isEmpty()) {
            throw new FenceRefusedException(notInstalled(name));
        }
        return described;
    }

    static Duration metadataTimeout(Duration available) {
        return Collections.min(List.of(available, METADATA_TIMEOUT));
    }

    static String notInstalled(String name) {
        if (NodeStart.awaitsPlugins()) {
            return "agent " + name + " is not available, because this node is still starting; try again";
        }
        return "agent " + name
                + " is not installed on this node; install the package fence-agents, or the bundle that provides it";
    }
}
