package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Optional;

/** Reads whether a file of Proxmox VE's firewall enables it. A guest is filtered only if its own file and that of the cluster do. */
public final class FirewallFile {
    /** The path of the cluster's file. */
    public static final String CLUSTER = "firewall/cluster.fw";

    /** The options of the cluster's file that Quorate does not implement, each with the value that equals its absence. */
    public static final Map<String, String> NEUTRAL_CLUSTER_OPTIONS =
            Map.of("ebtables", "1", "policy_forward", "ACCEPT");

    /** The same for a node's file. */
    public static final Map<String, String> NEUTRAL_NODE_OPTIONS = Map.ofEntries(
            Map.entry("log_level_forward", "nolog"),
            Map.entry("smurf_log_level", "nolog"),
            Map.entry("tcp_flags_log_level", "nolog"),
            Map.entry("log_nf_conntrack", "0"),
            Map.entry("nf_conntrack_allow_invalid", "0"),
            Map.entry("nf_conntrack_helpers", ""),
            Map.entry("nf_conntrack_max", "262144"),
            Map.entry("nf_conntrack_tcp_timeout_established", "432000"),
            Map.entry("nf_conntrack_tcp_timeout_syn_recv", "60"),
            Map.entry("nftables", "0"),
            Map.entry("protection_synflood", "0"),
            Map.entry("protection_synflood_burst", "1000"),
            Map.entry("protection_synflood_rate", "200"));

    private FirewallFile() {}

    /** Returns the path of a guest's file. */
    public static String ofGuest(long guest) {
        return "firewall/" + guest + ".fw";
    }

    /** Returns the path of a node's file. */
    public static String ofNode(String node) {
        return "nodes/" + node + "/host.fw";
    }

    /** Returns whether a path is that of the cluster's, a node's or a guest's file. */
    public static boolean isFirewall(String path) {
        return path.equals(CLUSTER)
                || path.matches("nodes/[^/]+/host\\.fw")
                || guestOf(path).isPresent();
    }

    /** Returns the guest to which a path belongs; empty for any other file. */
    public static Optional<Long> guestOf(String path) {
        return Optional.of(path)
                .filter(name -> name.matches("firewall/[1-9][0-9]{0,17}\\.fw"))
                .map(name -> Long.valueOf(name.replaceAll("\\D", "")));
    }

    /** Returns whether a file enables the firewall, or is {@linkplain FirewallDocument#damage damaged} and may be meant to. */
    public static boolean mayEnable(byte[] content) {
        return isEnabled(content)
                || !FirewallDocument.parse(new String(content, UTF_8)).damage().isEmpty();
    }

    /** Returns whether the options have {@code enable} with a value other than 0, even an invalid one. */
    public static boolean isEnabled(byte[] content) {
        return FirewallDocument.parse(new String(content, UTF_8)).options().stream()
                .anyMatch(option ->
                        option.name().equals("enable") && !option.value().matches("0+"));
    }
}
