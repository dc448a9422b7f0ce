package org.quorate.fence.service;

import java.time.Duration;
import java.util.List;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;

/** Queries the devices of a node for proof that it has no power. Operates no device. Thread safe. */
record PowerLoss(Devices devices) {
    /** A BMC that lost power with its machine does not answer, and must not delay the next level for long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Returns the devices of the first level in which all report the node as off; empty if there is no such level. */
    List<String> witnesses(String node) throws FenceRefusedException, InterruptedException {
        for (var level : devices.file().levels(node)) {
            if (allOff(node, level.steps())) {
                return level.steps().stream().map(Step::device).toList();
            }
        }
        return List.of();
    }

    private boolean allOff(String node, List<Step> steps) throws InterruptedException {
        List<Call> calls;
        try {
            devices.miswired().refuse(node, steps);
            calls = devices.prepare(steps, TIMEOUT);
        } catch (FenceRefusedException _) {
            return false; // fencing reports the reason after the delay
        }
        if (!calls.stream().allMatch(call -> reportsPower(call.traits()))) {
            return false;
        }
        for (var call : calls) {
            if (!call.power(TIMEOUT).equals(new AgentAnswer.Power(false))) {
                return false;
            }
        }
        return true;
    }

    /** For other agents, "off" means that the node is isolated or has been asked to reset; it may still run. */
    private static boolean reportsPower(Traits traits) {
        return traits.supports(AgentAction.STATUS)
                && !traits.fabric()
                && !traits.unfencesAtStart()
                && !traits.offIsProof();
    }
}
