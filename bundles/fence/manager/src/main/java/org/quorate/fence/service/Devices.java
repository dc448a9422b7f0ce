package org.quorate.fence.service;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FencePath.Look;
import org.quorate.fence.FencePath.Power;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.fence.sequence.PowerSequence;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;

/**
 * Combines configured devices with their agents and stored secrets. Thread safe.
 *
 * @param timeout for one level
 * @param member whether the named node is in the current membership
 */
record Devices(FenceFile file, Agents agents, Duration timeout, Predicate<String> member) {
    MiswiredDevices miswired() {
        return new MiswiredDevices(file.tree(), member);
    }

    /** Probes a device of the active file, and records for all nodes whether it is miswired. */
    Look check(String node, Step step, Call call) throws InterruptedException {
        var look = probe(node, call);
        if (look.power() == Power.ON) {
            miswired().clear(node, step);
        } else if (look.power() == Power.OFF && !look.problem().isEmpty()) {
            miswired().suspect(node, step);
        }
        return withRecord(node, step, look);
    }

    /** Replaces a successful probe if the device is recorded as miswired. */
    Look withRecord(String node, Step step, Look look) {
        return look.problem().isEmpty() && miswired().contains(node, step)
                ? new Look(look.time(), Power.OFF, MiswiredDevices.problem(node))
                : look;
    }

    /** Prepares the calls to a device, without contacting it. */
    Call prepare(Step step) throws FenceRefusedException, InterruptedException {
        return prepare(List.of(step), timeout).getFirst();
    }

    List<Call> prepare(List<Step> steps, Duration available) throws FenceRefusedException, InterruptedException {
        long began = System.nanoTime();
        var calls = new ArrayList<Call>();
        for (var step : steps) {
            calls.add(agents.call(
                    file.withSecrets(step),
                    file.password(step.device()),
                    available.minusNanos(System.nanoTime() - began)));
        }
        return calls;
    }

    /** Returns the levels of a node. A level with a miswired device cannot fence, because it would confirm without stopping the node. */
    List<Attempt.Preparation> levels(String node, FenceAction action) throws FenceRefusedException {
        return file.levels(node).stream()
                .<Attempt.Preparation>map(level -> available -> {
                    if (action != FenceAction.ON) {
                        miswired().refuse(node, level.steps());
                        new PowerLoss(this).refuseIfContradicted(node, level.steps());
                    }
                    return prepare(level.steps(), available);
                })
                .toList();
    }

    /** Queries the power state. If the agent has no such query, only its required parameters are checked. */
    Look probe(String node, Call call) throws InterruptedException {
        if (!call.traits().supports(AgentAction.STATUS)) {
            return unknown(call.agent().missing());
        }
        var answer = call.power(timeout);
        if (!(answer instanceof AgentAnswer.Power(boolean on))) {
            return unknown(PowerSequence.problem(answer));
        }
        // A node keeps running while it is cut off from storage or waits for unfencing.
        boolean cutsPower = !call.fabric() && !call.traits().unfencesAtStart();
        var problem = !on && cutsPower && member.test(node)
                ? "it reports off, but " + node + " is a running member, so a fence could be confirmed without"
                        + " stopping the node; verify that the address and plug belong to " + node
                : "";
        return new Look(Instant.now(), on ? Power.ON : Power.OFF, problem);
    }

    static Look unknown(String problem) {
        return new Look(Instant.now(), Power.UNKNOWN, problem);
    }
}
