package org.quorate.config;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.osgi.annotation.versioning.ProviderType;

/** The {@code corosync.conf} that all nodes share, changed by one of them at a time. A service. */
@ProviderType
public interface SharedConfiguration {
    /**
     * Changes it, and raises its version. Returns when this node uses it, or nothing was changed; blocks meanwhile, for half a minute at most.
     *
     * @return the configuration in use
     * @throws ConfigurationException if it cannot be used, or not be written
     */
    ClusterConfig change(UnaryOperator<CorosyncConf> edit) throws ConfigurationException, InterruptedException;

    /**
     * Replaces the file with one that has a higher version. Blocks as {@link #change} does.
     *
     * @return the configuration in use
     * @throws ConfigurationException if its version is not higher, or if it cannot be used or written
     */
    default ClusterConfig replace(CorosyncConf next) throws ConfigurationException, InterruptedException {
        throw new UnsupportedOperationException("replace");
    }

    /**
     * Returns how this node's file has diverged from the replicated one, so that edits of the latter are ignored here, and the remedy. The
     * result is empty if both agree, if a change is still being applied, and while the node has no current copy of the replicated file.
     */
    default Optional<Problem> split() {
        return Optional.empty();
    }
}
