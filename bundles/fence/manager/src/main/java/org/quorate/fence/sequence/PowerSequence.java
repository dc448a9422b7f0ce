package org.quorate.fence.sequence;

import java.util.Optional;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;

/**
 * Sets the power state of one outlet. It succeeds only if the device reports the new state afterwards, or if the agent declares its
 * success to be proof. Not thread safe.
 */
public final class PowerSequence {
    private static final int TRIES = 2;

    private final boolean on;
    private int failures;
    private boolean verifying;
    private boolean confirmed;
    private String problem = "timed out before the agent was called";

    /** Creates a sequence that switches on, or off. */
    public PowerSequence(boolean on) {
        this.on = on;
    }

    /** Returns the next action for the agent; empty when the sequence has ended. */
    public Optional<AgentAction> next(boolean timeLeft) {
        if (verifying) {
            return Optional.of(AgentAction.STATUS);
        }
        return confirmed || failures >= TRIES || !timeLeft
                ? Optional.empty()
                : Optional.of(on ? AgentAction.ON : AgentAction.OFF);
    }

    /** Takes the result of the action that {@link #next} returned. */
    public void answered(AgentAnswer answer) {
        if (verifying) {
            verifying = false;
            confirmed = confirms(answer);
            if (!confirmed) {
                fail(
                        answer instanceof AgentAnswer.Power(boolean state)
                                ? "the agent reported success, but the node is still " + word(state)
                                : "cannot verify that the node is " + word(on) + ": " + problem(answer));
            }
        } else if (answer instanceof AgentAnswer.Done) {
            verifying = true;
        } else {
            fail(problem(answer));
        }
    }

    /**
     * Takes the result of an OFF whose success is proof by itself. It is neither verified nor repeated, because such an agent has already
     * waited for its full time.
     */
    public void concluded(AgentAnswer answer) {
        confirmed = answer instanceof AgentAnswer.Done;
        failures = TRIES;
        problem = problem(answer);
    }

    private boolean confirms(AgentAnswer answer) {
        return answer instanceof AgentAnswer.Power(boolean state) && state == on;
    }

    private void fail(String reason) {
        failures++;
        problem = reason;
    }

    /** Returns why the outlet is not known to be switched; empty if it is. */
    public Optional<String> failure() {
        return confirmed ? Optional.empty() : Optional.of(problem);
    }

    private static String word(boolean on) {
        return on ? "on" : "off";
    }

    /** Describes an answer that is not the expected one. */
    public static String problem(AgentAnswer answer) {
        return switch (answer) {
            case AgentAnswer.Failed(var reason) -> reason;
            case AgentAnswer.Silent(var after) -> "no response within " + after.toSeconds() + " s";
            case AgentAnswer.Done _, AgentAnswer.Power _ -> "unexpected response from the agent";
        };
    }
}
