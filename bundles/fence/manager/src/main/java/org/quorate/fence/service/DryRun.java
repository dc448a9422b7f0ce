package org.quorate.fence.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.fence.FencePath;
import org.quorate.fence.FencePlan;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Level;
import org.quorate.fence.config.Step;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaStatus;
import org.quorate.spi.fence.AgentAction;

/** Predicts the fencing of one node from status queries. It calls no other action. Not thread safe. */
final class DryRun {
    private final Devices devices;
    private final String node;
    private final List<FencePlan.Level> levels = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private Duration estimate = Duration.ZERO;
    private Duration maximum = Duration.ZERO;

    /** Whether an earlier level is expected to fence the node. */
    private boolean confirmed;

    /** Whether a level that could not be tested may fence the node. */
    private boolean possible;

    DryRun(Devices devices, String node) {
        this.devices = devices;
        this.node = node;
    }

    /**
     * Tests all levels.
     *
     * @param ha empty if HA is not running on this node
     * @param refusals why the request would be refused; empty strings are ignored
     */
    FencePlan run(String self, Optional<HaStatus> ha, List<String> refusals)
            throws FenceRefusedException, InterruptedException {
        refusals.stream().filter(refusal -> !refusal.isEmpty()).forEach(obstacles::add);
        for (var level : devices.file().nodes().getOrDefault(node, List.of())) {
            test(level);
        }
        if (levels.isEmpty()) {
            obstacles.add(
                    "no device can fence " + node + "; add 'connect DEVICE node=" + node + "' to " + FenceFile.PATH);
        } else if (!confirmed && !possible) {
            obstacles.add("every level has a device that failed its test");
        }
        var by = ha.map(HaStatus::master).filter(master -> !master.equals(node)).orElse("");
        describeHa(self, by, ha);
        return new FencePlan(node, by, self, levels, estimate, maximum, obstacles, notes);
    }

    private void describeHa(String self, String by, Optional<HaStatus> ha) {
        if (ha.filter(status -> status.master().equals(node)).isPresent()) {
            notes.add(node + " is the HA master; if it fails, the next master fences it");
        } else if (by.isEmpty()) {
            notes.add(
                    "there is no HA master; the node on which you run 'quorate fence off' or 'quorate fence reboot' fences");
        } else if (!by.equals(self)) {
            notes.add("the devices were tested from " + self + "; repeat this on " + by + " to test its access");
        }
        boolean watchdog = ha.stream()
                .flatMap(status -> status.nodes().stream())
                .anyMatch(each -> each.name().equals(node) && each.fencing() == HaNode.Fencing.WATCHDOG);
        if (watchdog) {
            notes.add("HA recovers the services of " + node + " when its watchdog has expired");
        }
        if (!levels.isEmpty()) {
            notes.add(
                    "HA starts fencing when a node with services has been unreachable for fence.delay.seconds of org.quorate.ha");
        }
    }

    private void test(Level level) throws InterruptedException {
        var paths = new ArrayList<FencePath>();
        var calls = new ArrayList<Call>();
        var expected = Duration.ZERO;
        var longestWait = Duration.ZERO;
        for (var step : level.steps()) {
            try {
                var call = devices.prepare(step);
                calls.add(call);
                long began = System.nanoTime();
                paths.add(path(step, devices.check(node, step, call)));
                // A fence is two calls: the action and its verification, or a failure and its retry.
                var twoCalls = Duration.ofNanos(System.nanoTime() - began).multipliedBy(2);
                var wait = call.agent().waitTime(AgentAction.OFF, devices.timeout());
                expected = longer(
                        expected,
                        Collections.min(List.of(twoCalls, devices.timeout())).plus(wait));
                longestWait = longer(longestWait, wait);
            } catch (FenceRefusedException e) {
                paths.add(path(step, Devices.unknown(String.valueOf(e.getMessage()))));
            }
        }
        var looks = paths.stream().flatMap(path -> path.look().stream()).toList();
        boolean fails = looks.stream().anyMatch(look -> !look.problem().isEmpty());
        boolean untested = looks.stream().anyMatch(FencePath.Look::isUntestable);
        var outcome = fails ? "fails" : (untested ? "cannot be tested; if it succeeds, it " : "") + effect(calls);
        var limit = devices.timeout().plus(longestWait);
        levels.add(new FencePlan.Level(paths, confirmed ? "fallback: " + outcome : outcome, expected, limit));
        estimate = confirmed ? estimate : estimate.plus(expected);
        maximum = maximum.plus(limit);
        confirmed |= !fails && !untested;
        possible |= !fails;
    }

    private static String effect(List<Call> calls) {
        if (calls.stream().anyMatch(Call::fabric)) {
            return "cuts the node off from storage or network";
        }
        if (!calls.stream().allMatch(Call::canSwitchOn)) {
            return "confirms that the node has stopped, and does not power it on";
        }
        return calls.stream().anyMatch(Call::staysOff)
                ? "powers the node off and leaves it off"
                : "powers the node off, and on again for a reboot";
    }

    private FencePath path(Step step, FencePath.Look look) {
        return new FencePath(node, levels.size() + 1, step.device(), step.agent(), Optional.of(look));
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
