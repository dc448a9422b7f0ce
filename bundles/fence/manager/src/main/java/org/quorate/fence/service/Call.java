package org.quorate.fence.service;

import java.time.Duration;
import java.util.Optional;
import org.quorate.fence.sequence.PowerSequence;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;

/**
 * A device that is ready to switch one node. Not thread safe.
 *
 * @param device the device's name
 * @param fabric whether the device isolates the node instead of cutting its power
 * @param staysOff whether a reboot ends when the node is off
 */
record Call(String device, Device agent, boolean fabric, boolean staysOff) {
    Call(String device, Device agent, boolean fabric) {
        this(device, agent, fabric, false);
    }

    /** Performs actions with the device's parameters. Returns at the timeout, and reports every fault as a failure. */
    interface Device {
        AgentAnswer run(AgentAction action, Duration timeout) throws InterruptedException;
    }

    /** Returns {@link AgentAnswer.Power}, or why the power state is unknown. */
    AgentAnswer power(Duration timeout) throws InterruptedException {
        return agent.run(AgentAction.STATUS, timeout);
    }

    /**
     * Switches the node, and asks whether it is so.
     *
     * @param timeout for the whole call
     * @return what went wrong; empty if it is so
     */
    Optional<String> switchTo(boolean on, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var sequence = new PowerSequence(on);
        while (true) {
            var left = Duration.ofNanos(deadline - System.nanoTime());
            var action = sequence.next(left.isPositive());
            if (action.isEmpty()) {
                return sequence.failure().map(text -> device + ": " + text);
            }
            sequence.answered(agent.run(action.get(), left));
        }
    }
}
