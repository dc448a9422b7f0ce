package org.quorate.node;

import org.osgi.annotation.versioning.ProviderType;

/** Stops the node when an essential component fails. */
@ProviderType
public interface FatalErrors {
    /**
     * Reports why the node cannot continue, and stops the node. Does not block and can be called from any thread. Only
     * the first report takes effect.
     *
     * @param message one line that states the problem and the next step
     * @param exitCode exit code of the process: 1 for a failure of the environment, 2 for invalid configuration
     */
    void stopNode(String message, int exitCode);
}
