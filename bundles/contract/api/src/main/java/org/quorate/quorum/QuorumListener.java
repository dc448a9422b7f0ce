package org.quorate.quorum;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Receives each new vote tally. Register it as a whiteboard service; it is called once with the current tally when it
 * is discovered.
 */
@ConsumerType
public interface QuorumListener {
    /**
     * Reports a changed vote tally. The first call runs on the registering thread and later calls run on the ring
     * thread. Must not block.
     */
    void quorumChanged(QuorumStatus status);
}
