package org.quorate.fence.sequence;

import java.util.Optional;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;

/** Switches one outlet. It succeeds only if the device reports the new state afterwards. Not thread safe. */
public final class Switching {
    private static final int TRIES = 2;

    private final boolean on;
    private int failures;
    private boolean verifying;
    private boolean confirmed;
    private String problem = "there was no time to call it";

    /** Creates a sequence that switches on, or off. */
    public Switching(boolean on) {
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
                                ? "it says that it was done, and then that the node is " + word(state)
                                : "it does not tell whether the node is " + word(on) + ": " + problem(answer));
            }
        } else if (answer instanceof AgentAnswer.Done) {
            verifying = true;
        } else {
            fail(problem(answer));
        }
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
            case AgentAnswer.Silent(var after) -> "no answer in " + after.toSeconds() + " s";
            case AgentAnswer.Done _, AgentAnswer.Power _ -> "an answer to another question";
        };
    }
}
