package org.quorate.config.plan;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.ConfigurationException;
import org.quorate.config.Problem;

/** What cannot be done while the cluster runs. */
record Impossible(Configured before, Configured after, List<Problem> problems) {
    static void check(Configured before, Configured after) throws ConfigurationException {
        var rules = new Impossible(before, after, new ArrayList<>());
        rules.thisNodeStaysWhatItIs();
        rules.addressesStayWithTheirNodes();
        if (!rules.problems.isEmpty()) {
            throw new ConfigurationException(rules.problems);
        }
    }

    private void problem(int line, String key, String found, String message, String nextStep) {
        problems.add(new Problem(after.cluster().document().fileName(), line, key, found, message, nextStep));
    }

    private void thisNodeStaysWhatItIs() {
        int was = before.members().localNodeId();
        int is = after.members().localNodeId();
        if (was != is) {
            problem(
                    0,
                    "nodelist.node.nodeid",
                    Integer.toUnsignedString(is),
                    "is what this node would be, but it runs as node " + Integer.toUnsignedString(was),
                    "give it its node id back, or restart it");
        }
    }

    /** For a moment two nodes would have it. */
    private void addressesStayWithTheirNodes() {
        Map<InetAddress, ResolvedNode> owners = new HashMap<>();
        for (var node : before.members().nodes()) {
            node.addresses().values().forEach(address -> owners.put(address.getAddress(), node));
        }
        for (var node : after.members().nodes()) {
            node.addresses().forEach((link, address) -> {
                var owner = owners.get(address.getAddress());
                if (owner != null && owner.nodeId() != node.nodeId()) {
                    problem(
                            after.line(node, link),
                            "nodelist.node.ring" + link + "_addr",
                            address.getAddress().getHostAddress(),
                            "is the address of node " + owner.name() + " until now",
                            "take it from that node with one version, and give it to this one with the next");
                }
            });
        }
    }
}
