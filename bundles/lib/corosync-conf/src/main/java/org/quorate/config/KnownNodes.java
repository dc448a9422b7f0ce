package org.quorate.config;

import java.net.InetAddress;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** The nodes that there are, and which of them this one is. A service; a node that is in no cluster knows only itself, as node 0. */
@ProviderType
public interface KnownNodes {
    /** Absent in no cluster. */
    Optional<String> clusterName();

    /** With their addresses. */
    ClusterMembers members();

    /**
     * Returns the address at which administrators and other nodes reach this node outside the ring. That is the address of the host name,
     * or that of the first link if the host name has no usable one. Does not block.
     */
    default InetAddress managementAddress() {
        return members().local().addresses().firstEntry().getValue().getAddress();
    }

    /** Returns the names that the nodes had before they were renamed. */
    default FormerNames formerNames() {
        return FormerNames.NONE;
    }

    /** Returns whether the management address is that of the first link only because the host name has no usable one. The default is false. */
    default boolean lacksHostAddress() {
        return false;
    }
}
