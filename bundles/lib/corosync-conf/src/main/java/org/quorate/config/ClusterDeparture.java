package org.quorate.config;

import java.util.List;
import java.util.function.Supplier;
import org.osgi.annotation.versioning.ProviderType;

/** Removes this node from its cluster, from within. A service; thread safe. */
@ProviderType
public interface ClusterDeparture {
    /** How this node stands to the rest of its cluster. */
    enum Standing {
        /** It is in a quorate partition together with other nodes, and can remove itself. */
        MEMBER,
        /** It is the only node of the configuration. */
        SOLE,
        /** It reaches no other node, or its partition has no quorum. */
        ISOLATED,
        /** The shared configuration no longer lists it. */
        REMOVED
    }

    /** Returns the present standing. */
    Standing standing();

    /** Returns why a {@link Standing#MEMBER} cannot remove itself now, each reason with its remedy. Changes nothing. */
    List<String> obstacles();

    /**
     * Gives up the votes of this node, and then removes it from the shared configuration together with its keys and certificates. The caller
     * must stop the node afterwards. Blocks for about a minute at most. After a failure or an interruption, another call continues.
     *
     * @param callerObstacles further reasons not to go on; evaluated before each of the two changes
     * @throws ConfigurationException if there is an obstacle, or the configuration cannot be changed
     */
    void withdraw(Supplier<List<String>> callerObstacles) throws ConfigurationException, InterruptedException;
}
