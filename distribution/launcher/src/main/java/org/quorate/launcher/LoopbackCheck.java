package org.quorate.launcher;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.quorate.config.ClusterMembers;

/** Finds links that mix loopback addresses with others. Debian causes this by mapping the host name to 127.0.1.1. */
final class LoopbackCheck {
    private LoopbackCheck() {}

    /** Returns a warning for each loopback address on such a link. A cluster that runs entirely on loopback gets none. */
    static List<String> warnings(ClusterMembers members) {
        var warnings = new ArrayList<String>();
        for (var node : members.nodes()) {
            node.addresses().forEach((link, address) -> {
                if (isLoopback(address) && hasOtherAddress(members, link)) {
                    warnings.add("link " + link + ": ring" + link + "_addr of "
                            + (node.nodeId() == members.localNodeId() ? "this node (" + node.name() + ")" : node.name())
                            + " resolves to the loopback address "
                            + address.getAddress().getHostAddress()
                            + ", but those of other nodes do not, so they cannot communicate on this link;"
                            + " correct /etc/hosts, or use IP addresses in corosync.conf, and restart this node");
                }
            });
        }
        return warnings;
    }

    private static boolean hasOtherAddress(ClusterMembers members, int link) {
        return members.nodes().stream()
                .map(node -> node.addresses().get(link))
                .anyMatch(address -> address != null && !isLoopback(address));
    }

    private static boolean isLoopback(InetSocketAddress address) {
        return address.getAddress().isLoopbackAddress();
    }
}
