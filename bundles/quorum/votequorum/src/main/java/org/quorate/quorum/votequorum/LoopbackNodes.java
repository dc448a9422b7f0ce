package org.quorate.quorum.votequorum;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;

/** Finds nodes that this node cannot reach because, on every link, exactly one of the two has a loopback address. */
record LoopbackNodes(ClusterMembers members) {
    boolean isCutOff(ResolvedNode peer) {
        var local = members.local();
        var shared = local.addresses().keySet().stream()
                .filter(peer.addresses()::containsKey)
                .toList();
        return !shared.isEmpty() && shared.stream().allMatch(link -> isLoopback(local, link) != isLoopback(peer, link));
    }

    /** Returns one remedy for each loopback address that separates this node from the given nodes. */
    List<String> remedies(List<ResolvedNode> cutOff) {
        var local = members.local();
        return local.addresses().keySet().stream()
                .flatMap(link -> {
                    var peers = cutOff.stream()
                            .filter(peer -> peer.addresses().containsKey(link))
                            .toList();
                    if (!isLoopback(local, link)) {
                        return peers.stream().map(peer -> remedy(peer.name(), peer, link, "this node"));
                    }
                    var names = peers.stream().map(ResolvedNode::name).collect(Collectors.joining(", "));
                    return peers.stream()
                            .limit(1)
                            .map(_ -> remedy("this node (" + local.name() + ")", local, link, names));
                })
                .toList();
    }

    private static String remedy(String name, ResolvedNode node, int link, String others) {
        return "ring" + link + "_addr of " + name + " resolves to the loopback address "
                + Objects.requireNonNull(node.addresses().get(link))
                        .getAddress()
                        .getHostAddress()
                + ", which " + others
                + " cannot reach; correct /etc/hosts, or use IP addresses in corosync.conf, and restart this node";
    }

    private static boolean isLoopback(ResolvedNode node, int link) {
        var address = node.addresses().get(link);
        return address != null && address.getAddress().isLoopbackAddress();
    }
}
