package org.quorate.fence.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;

/**
 * Decides whether a device that already reports off proves that a node has no power. It does not if another device reports on, because
 * one of the two then belongs to another machine. Operates no device. Thread safe.
 */
record PowerLoss(Devices devices) {
    /** A BMC that lost power with its machine does not answer, and must not delay the recovery for long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Returns the devices of the first level in which all report off; empty if there is no such level, or any device reports on. */
    List<String> witnesses(String node) throws FenceRefusedException, InterruptedException {
        var power = query(steps(node).toList());
        if (power.containsValue(true)) {
            return List.of();
        }
        for (var level : devices.file().levels(node)) {
            if (level.steps().stream()
                    .allMatch(step ->
                            power.containsKey(step) && !devices.miswired().contains(node, step))) {
                return level.steps().stream().map(Step::device).toList();
            }
        }
        return List.of();
    }

    /**
     * Refuses a level that is already off while another device reports on, because it would confirm the fence without switching anything.
     * An outlet that is on does not contradict a BMC that reports its machine as off.
     */
    void refuseIfContradicted(String node, List<Step> level) throws FenceRefusedException, InterruptedException {
        boolean outlets = level.stream().anyMatch(PowerLoss::isOutlet);
        var others = steps(node)
                .filter(step -> level.stream().noneMatch(own -> own.device().equals(step.device())))
                .filter(step -> outlets || !isOutlet(step))
                .toList();
        if (others.isEmpty()) {
            return;
        }
        var own = query(level);
        if (own.size() < level.size() || own.containsValue(true)) {
            return;
        }
        var power = query(others);
        for (var other : others) {
            if (power.getOrDefault(other, false)) {
                throw new FenceRefusedException(level.getFirst().device() + ": it already reports off, but "
                        + other.device() + " reports on; verify that both belong to " + node);
            }
        }
    }

    private Stream<Step> steps(String node) throws FenceRefusedException {
        return devices.file().levels(node).stream().flatMap(level -> level.steps().stream());
    }

    private static boolean isOutlet(Step step) {
        return Stream.of("plug", "port", "n").anyMatch(step.parameters()::containsKey);
    }

    /** Queries devices concurrently, and returns whether each is on. Omits those that fail or do not report power. */
    private Map<Step, Boolean> query(List<Step> steps) throws InterruptedException {
        var power = new ConcurrentHashMap<Step, Boolean>();
        var queries = steps.stream()
                .<Callable<Step>>map(step -> () -> {
                    isOn(step).ifPresent(on -> power.put(step, on));
                    return step;
                })
                .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.invokeAll(queries);
        }
        return power;
    }

    private Optional<Boolean> isOn(Step step) throws InterruptedException {
        try {
            var call = devices.prepare(List.of(step), TIMEOUT).getFirst();
            return reportsPower(call.traits()) && call.power(TIMEOUT) instanceof AgentAnswer.Power(boolean on)
                    ? Optional.of(on)
                    : Optional.empty();
        } catch (FenceRefusedException _) {
            return Optional.empty(); // fencing reports the reason
        }
    }

    /** For other agents, "off" means that the node is isolated or has been asked to reset; it may still run. */
    private static boolean reportsPower(Traits traits) {
        return traits.supports(AgentAction.STATUS)
                && !traits.fabric()
                && !traits.unfencesAtStart()
                && !traits.offIsProof();
    }
}
