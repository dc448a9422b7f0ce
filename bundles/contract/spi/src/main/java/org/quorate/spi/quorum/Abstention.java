package org.quorate.spi.quorum;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A reason why this node does not vote; a service for as long as it holds. The node is a member of its ring like any
 * other, with no votes. Who must not vote from the start registers this before the ring is opened, in start level 1.
 */
@ConsumerType
@FunctionalInterface
public interface Abstention {
    /** The reason, as it is now, to follow the words "this node casts no votes: ". */
    String reason();
}
