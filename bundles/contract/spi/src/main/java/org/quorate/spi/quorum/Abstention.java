package org.quorate.spi.quorum;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Withholds this node's votes while it is registered as a service. The node remains a normal ring member with no votes.
 * To withhold the votes from startup, register the service in start level 1, before the ring opens.
 */
@ConsumerType
@FunctionalInterface
public interface Abstention {
    /** Returns the current reason, worded to follow "this node casts no votes: ". */
    String reason();
}
