package org.quorate.spi.quorum;

import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A whiteboard service that names ring members that vote but cannot store changes. Their votes keep the quorum, but a
 * write needs a quorum without them. The explanation of the quorum takes this into account; the vote tally does not.
 */
@ConsumerType
@FunctionalInterface
public interface ImpairedVoters {
    /** Returns the cause and the remedy, in one line, by node id. Must be thread safe and must not block. */
    Map<Integer, String> impaired();
}
