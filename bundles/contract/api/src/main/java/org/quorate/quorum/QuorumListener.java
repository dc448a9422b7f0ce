package org.quorate.quorum;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Receives each new vote tally. Register it as a whiteboard service; it is called once with the current tally when it
 * is discovered.
 */
@ConsumerType
public interface QuorumListener {
    /**
     * Reports a changed vote tally. Must not block. A plugin's listener is called in order on a thread of its own; a
     * built-in one may be called on the ring thread.
     */
    void quorumChanged(QuorumStatus status);
}
