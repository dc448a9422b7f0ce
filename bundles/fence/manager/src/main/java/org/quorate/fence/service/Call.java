package org.quorate.fence.service;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.quorate.fence.sequence.PowerSequence;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.FenceAgent;

/**
 * An agent, and what it has to know to switch one node.
 *
 * @param device its name
 * @param fabric whether it cuts the node off, and leaves it its power
 * @param parameters by the names of the agent
 */
record Call(String device, FenceAgent agent, boolean fabric, Map<String, String> parameters) {
    /** Whether the node is on; {@link AgentAnswer.Power}, or why it is not known. */
    AgentAnswer power(Duration timeout) throws InterruptedException {
        return run(AgentAction.STATUS, timeout);
    }

    /** An agent with a mistake is one that does not do it. */
    private AgentAnswer run(AgentAction action, Duration timeout) throws InterruptedException {
        try {
            return agent.run(action, parameters, timeout);
        } catch (RuntimeException e) {
            return new AgentAnswer.Failed("its agent crashed (" + e + "); report this to the agent's author");
        }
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
            sequence.answered(run(action.get(), left));
        }
    }
}
