package org.quorate.spi.fence;

import java.time.Duration;

/** What came of a call of an agent. */
public sealed interface AgentAnswer {
    /** It was done, or was so before. */
    record Done() implements AgentAnswer {}

    /** Answer to {@link AgentAction#STATUS}. */
    record Power(boolean on) implements AgentAnswer {}

    /** The device refused or was not reached, or it cannot be seen what it did. */
    record Failed(String reason) implements AgentAnswer {}

    /** Nothing came in time. It may still happen. */
    record Silent(Duration after) implements AgentAnswer {}
}
