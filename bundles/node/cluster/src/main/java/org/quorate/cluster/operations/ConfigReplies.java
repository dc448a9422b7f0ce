package org.quorate.cluster.operations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeEntry;
import org.quorate.pve.edit.LineProblem;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;

/** The replies of the routes below {@code /cluster/config}. */
public final class ConfigReplies {
    private ConfigReplies() {}

    /** An entry of the nodelist, with a {@code ringN_addr} for each link. Numbers are strings, as in Proxmox VE. */
    public record Node(
            String node,
            String name,
            String nodeid,
            @JsonName("quorum_votes") String votes,
            @Inline("ring0_addr") Map<String, String> addresses)
            implements Reply {
        static Node of(NodeEntry node) {
            var addresses = new TreeMap<String, String>();
            node.ringAddresses().forEach((link, address) -> addresses.put("ring" + link + "_addr", address));
            return new Node(
                    node.name(),
                    node.name(),
                    Integer.toUnsignedString(node.nodeId()),
                    Integer.toString(node.votes()),
                    addresses);
        }
    }

    /** A member through which another node can join. */
    public record JoinTarget(
            @Inline Node node,
            @JsonName("pve_addr") String address,
            @JsonName("pve_fp") Optional<String> fingerprint) implements Reply {}

    /** The information that a node needs to request a join. */
    public record JoinInformation(
            List<JoinTarget> nodelist,
            @JsonName("preferred_node") String preferredNode,
            Map<String, Object> totem,
            @JsonName("config_digest") String configDigest)
            implements Reply {}

    /**
     * The effect of removing a node.
     *
     * @param dangerous whether the removal ends the quorum
     * @param lines sentences for the operator; empty if the quorum is kept
     * @param refusal the reason why the removal would be refused
     */
    public record RemovalImpact(boolean dangerous, List<String> lines, Optional<String> refusal) implements Reply {}

    /** The files of a joining node. The key has one character per byte, and is empty in an unencrypted cluster. */
    public record JoinFiles(
            @JsonName("corosync_conf") String configuration,
            @JsonName("corosync_authkey") String key,
            List<String> warnings)
            implements Reply {}

    /**
     * The result of checking a join.
     *
     * @param name the name of the responding node
     * @param time its clock, in milliseconds since 1970
     * @param problems the reasons why the join would be refused
     * @param code identifies the network check that the node is ready for
     * @param places the address and port of that check, by link number
     * @param unmeasured the reason why the network cannot be checked
     */
    public record JoinCheck(
            String name,
            long time,
            List<String> problems,
            Optional<String> code,
            Optional<Map<String, String>> places,
            Optional<String> unmeasured)
            implements Reply {}

    /** A configuration that awaits confirmation, with the seconds until this node reverts, and the reasons not to confirm yet. */
    public record Trial(long version, long remaining, List<String> objections) implements Reply {}

    /**
     * The configuration of this node. A standalone node has no version.
     *
     * @param content only for root-equivalent callers, like the digest
     * @param outcome how the last trial has ended
     * @param refused why a newer file is not in use
     */
    public record State(
            Optional<Long> version,
            Optional<String> content,
            Optional<String> digest,
            Optional<Trial> trial,
            Optional<String> outcome,
            List<String> refused)
            implements Reply {}

    /** One step of a plan. */
    public record Step(String moment, String what, String before, String after) implements Reply {}

    /** The steps to a configuration, and its problems. With an error, there are no steps. */
    public record Steps(List<Step> steps, List<LineProblem> problems) implements Reply {}

    /** A token, and the node to contact with it; {@code expires} is in seconds since 1970. */
    public record IssuedToken(String address, String fingerprint, String token, long expires, List<LinkAddress> links)
            implements Reply {}

    /** The address of this node on a link. The joining node needs an address in the same network. */
    public record LinkAddress(int link, String address) implements Reply {}

    static Map<String, Object> totem(ClusterConfig cluster) {
        var totem = new TreeMap<String, Object>();
        for (var section : cluster.document().sections("totem")) {
            section.entries().forEach(entry -> totem.put(entry.key(), entry.value()));
        }
        totem.keySet().remove("key"); // the secret itself, if it is in the file
        var interfaces = new TreeMap<String, Object>();
        for (var section : cluster.document().sections("totem.interface")) {
            var values = new TreeMap<String, Object>();
            section.entries().forEach(entry -> values.put(entry.key(), entry.value()));
            interfaces.put(
                    section.value("linknumber")
                            .or(() -> section.value("ringnumber"))
                            .orElse("0"),
                    values);
        }
        totem.put("interface", interfaces);
        return totem;
    }
}
