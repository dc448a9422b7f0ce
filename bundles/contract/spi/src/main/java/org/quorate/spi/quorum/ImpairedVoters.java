package org.quorate.spi.quorum;

import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Names ring members that vote but cannot store changes. Register it as a whiteboard service. Their votes keep the
 * quorum, but a write needs a quorum without them. The quorum explanation takes this into account; the vote tally does
 * not.
 */
@ConsumerType
@FunctionalInterface
public interface ImpairedVoters {
    /** Returns the cause and the remedy, in one line, by node id. Must be thread safe and must not block. */
    Map<Integer, String> impaired();
}
