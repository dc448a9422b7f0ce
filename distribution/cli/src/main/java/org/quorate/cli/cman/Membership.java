package org.quorate.cli.cman;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.CreateRequest;
import org.quorate.provisioning.home.ClusterFiles;

/** Converts nodes, links, votes and timers into a {@code corosync.conf}. */
final class Membership {
    private static final int MAX_NUMBER = 0xFFFF;
    private static final int MAX_TOTEM_VALUE = 999_999_999;

    /** As many as a ring can have. */
    private static final int MAX_NODES = 384;

    /** The attributes of {@code totem} that mean the same in {@code corosync.conf}. */
    private static final List<String> TOTEM_KEYS = List.of(
            "token",
            "token_retransmits_before_loss_const",
            "token_retransmit",
            "hold",
            "join",
            "consensus",
            "merge",
            "fail_recv_const",
            "seqno_unchanged_const",
            "window_size",
            "max_messages",
            "miss_count_const");

    /**
     * A cluster node.
     *
     * @param name the name in the new cluster
     * @param address the name in cman
     */
    record Node(Element element, String name, String address, int id, int votes) {}

    private final Element cluster;
    private final Report report;
    private final List<Node> nodes = new ArrayList<>();

    Membership(Element cluster, Report report) throws StartException {
        this.cluster = cluster;
        this.report = report;
        var found = cluster.descendants("clusternode");
        if (found.isEmpty()) {
            throw cluster.invalid("is empty: no <clusternode> element found");
        }
        if (found.size() > MAX_NODES) {
            throw cluster.invalid("has " + found.size() + " <clusternode> elements, must be at most " + MAX_NODES);
        }
        for (var element : found) {
            var address = element.name("name");
            int id = element.number("nodeid", nodes.size() + 1, 1, MAX_NUMBER);
            var name = address.replaceFirst("\\..*", "");
            if (address.matches("[0-9]+(\\.[0-9]+){3}")) {
                name = "node" + id;
                report.warn(element, "an address is no node name, so the node is called " + name);
            }
            for (var other : nodes) {
                if (other.id() == id || other.name().equals(name)) {
                    throw element.invalid((other.id() == id ? "nodeid " + id : "name " + name)
                            + " is already used in line " + other.element().line());
                }
            }
            nodes.add(new Node(element, name, address, id, element.number("votes", 1, 0, MAX_NUMBER)));
        }
    }

    List<Node> nodes() {
        return nodes;
    }

    ClusterFiles convert() throws StartException {
        return new ClusterFiles(
                cluster.name("name"),
                cluster.number("config_version", 1, 1, MAX_TOTEM_VALUE),
                nodeList(),
                quorum(),
                totem());
    }

    private List<List<String>> nodeList() throws StartException {
        int alternates = nodes.stream()
                .mapToInt(node -> node.element().children("altname").size())
                .min()
                .orElse(0);
        var list = new ArrayList<List<String>>();
        for (var node : nodes) {
            var lines = new ArrayList<>(List.of(
                    "name: " + node.name(),
                    "nodeid: " + node.id(),
                    "quorum_votes: " + node.votes(),
                    "ring0_addr: " + node.address()));
            int link = 0;
            for (var alternate : node.element().children("altname")) {
                if (++link <= alternates) {
                    lines.add("ring" + link + "_addr: " + alternate.name("name"));
                } else {
                    report.omit(
                            alternate,
                            "the cluster has no link " + link + ", because not every node has an address on it");
                }
            }
            list.add(lines);
        }
        return list;
    }

    private List<String> quorum() throws StartException {
        int votes = nodes.stream().mapToInt(Node::votes).sum();
        var disks = cluster.children("quorumd");
        var lines = disks.isEmpty() ? List.<String>of() : QuorumDisk.convert(disks.getFirst(), nodes, report);
        disks.stream().skip(1).forEach(disk -> report.omit(disk, "a cluster has only one quorum disk"));
        boolean hasDisk = !lines.isEmpty();
        for (var cman : cluster.children("cman")) {
            int expected = cman.number("expected_votes", 0, 1, MAX_NUMBER);
            boolean twoNode = cman.flag("two_node", false);
            if (hasDisk) {
                if (twoNode) {
                    report.omit(cman, "two_node", "the quorum disk decides between the nodes");
                }
                if (expected > 0 && expected != votes + 1) {
                    report.omit(cman, "expected_votes", "the nodes and the disk have " + (votes + 1) + " votes");
                }
                continue;
            }
            if (twoNode && nodes.size() == 2) {
                // One of two was enough for cman from the start, without having seen the other.
                lines = List.of("two_node: 1", "wait_for_all: 0");
                if (expected > 1) {
                    report.omit(cman, "expected_votes", "with two_node, one node is quorate");
                }
                continue;
            }
            if (twoNode) {
                report.omit(cman, "two_node", "it needs exactly two nodes, so quorum needs a majority of the votes");
            }
            if (expected > 0 && (twoNode || !disks.isEmpty())) {
                report.omit(cman, "expected_votes", "the cluster expects the " + votes + " votes of its nodes");
            } else if (expected > 0) {
                lines = List.of("expected_votes: " + expected);
                if (expected != votes) {
                    report.warn(
                            cman,
                            "expected_votes is " + expected + ", but the nodes have " + votes
                                    + " votes; remove it from corosync.conf unless that is intended");
                }
            }
        }
        return lines;
    }

    private List<String> totem() throws StartException {
        var keys = new LinkedHashMap<String, Object>();
        keys.put("token_coefficient", CreateRequest.DEFAULT_TOKEN_COEFFICIENT);
        keys.put("link_mode", "passive");
        for (var totem : cluster.children("totem")) {
            for (var key : TOTEM_KEYS) {
                if (!totem.text(key).isEmpty()) {
                    keys.put(key, totem.number(key, 0, 0, MAX_TOTEM_VALUE));
                }
            }
            if (totem.peek("rrp_mode").matches("active|passive")) {
                keys.put("link_mode", totem.text("rrp_mode"));
            }
        }
        if (keys.containsKey("token")) {
            keys.put("token_coefficient", 0); // the token timeout of cman did not grow with the number of nodes
        }
        var lines = new ArrayList<String>();
        keys.forEach((key, value) -> lines.add(key + ": " + value));
        for (var cman : cluster.children("cman")) {
            int port = cman.number("port", 0, 1, MAX_NUMBER);
            if (port > 0) {
                lines.addAll(List.of("interface {", "  linknumber: 0", "  mcastport: " + port, "}"));
            }
        }
        return lines;
    }
}
