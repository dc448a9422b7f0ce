package org.quorate.spi.fence;

import java.time.Duration;

/** The result of a call to a fence agent. */
public sealed interface AgentAnswer {
    /** The action succeeded, or the node was already in the requested state. */
    record Done() implements AgentAnswer {}

    /** The result of {@link AgentAction#STATUS}. */
    record Power(boolean on) implements AgentAnswer {}

    /** The device refused the action or was unreachable, or the result could not be determined. */
    record Failed(String reason) implements AgentAnswer {}

    /** The call timed out. The action may still take effect. */
    record Silent(Duration after) implements AgentAnswer {}
}
