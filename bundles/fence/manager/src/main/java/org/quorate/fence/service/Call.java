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
 * @param traits of the first agent that accepts the device's parameters
 * @param staysOff whether {@code action=off} is set
 */
record Call(String device, Device agent, Traits traits, boolean staysOff) {
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    /** Performs actions with the device's parameters. Returns at the timeout, and reports every fault as a failure. */
    interface Device {
        AgentAnswer run(AgentAction action, Duration timeout) throws InterruptedException;

        /** Returns how long an action waits by design. */
        default Duration waitTime(AgentAction action, Duration timeout) throws InterruptedException {
            return Duration.ZERO;
        }

        /** Returns whether the agent that performed the last action declares its OFF to be proof. */
        default boolean lastOffIsProof() {
            return false;
        }

        /** Describes the required parameters that have no value; empty if there are none. */
        default String missing() {
            return "";
        }
    }

    /** Returns whether the device isolates the node instead of cutting its power. */
    boolean fabric() {
        return traits.fabric();
    }

    boolean canSwitchOn() {
        return traits.supports(AgentAction.ON);
    }

    /** Returns {@link AgentAnswer.Power}, or why the power state is unknown. */
    AgentAnswer power(Duration timeout) throws InterruptedException {
        return agent.run(AgentAction.STATUS, timeout);
    }

    /** Switches the node on after this device has switched it off. Retries until the timeout, because a BMC is often busy at that moment. */
    Optional<String> switchOnAgain(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var problem = switchTo(true, timeout);
        while (problem.isPresent() && deadline - System.nanoTime() > 2 * RETRY_PAUSE.toNanos()) {
            Thread.sleep(RETRY_PAUSE);
            problem = switchTo(true, Duration.ofNanos(deadline - System.nanoTime()));
        }
        return problem;
    }

    /**
     * Switches the node, and verifies the result.
     *
     * @param timeout for the whole call, in addition to the time that the agent waits by design
     * @return what went wrong; empty if the node is in the requested state
     */
    Optional<String> switchTo(boolean on, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        deadline +=
                agent.waitTime(on ? AgentAction.ON : AgentAction.OFF, timeout).toNanos();
        var sequence = new PowerSequence(on);
        while (true) {
            var left = Duration.ofNanos(deadline - System.nanoTime());
            var action = sequence.next(left.isPositive());
            if (action.isEmpty()) {
                return sequence.failure().map(text -> device + ": " + text);
            }
            var answer = agent.run(action.get(), left);
            if (action.get() == AgentAction.OFF && agent.lastOffIsProof()) {
                sequence.concluded(answer);
            } else {
                sequence.answered(answer);
            }
        }
    }
}
