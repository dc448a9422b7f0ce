package org.quorate.provisioning.operation;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.quorate.netcheck.Finding;

/** Measures the links between the joining node and a member. */
@FunctionalInterface
public interface LinkProbe {
    /**
     * Returns the defects; a failed one would keep the node out of the cluster.
     *
     * @param name the name of the local node
     * @param code the member's one-time code for this measurement
     * @param local the local addresses by link number
     * @param remote the member's probe addresses by link number
     */
    List<Finding> measure(
            String name, String code, Map<Integer, InetAddress> local, Map<Integer, InetSocketAddress> remote)
            throws IOException, InterruptedException;
}
