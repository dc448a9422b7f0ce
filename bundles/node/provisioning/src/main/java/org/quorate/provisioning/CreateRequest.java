package org.quorate.provisioning;

/**
 * Creates a cluster whose only member is the local node.
 *
 * @param cluster the cluster name: at most 15 letters, digits and inner hyphens
 * @param tokenCoefficient milliseconds that each node beyond the second adds to the token timeout
 * @param linkMode the value of {@code totem.link_mode}
 */
public record CreateRequest(String cluster, NodeSpec node, int tokenCoefficient, String linkMode) implements Request {
    /** The value that Proxmox VE writes; it is lower than corosync's default. */
    public static final int DEFAULT_TOKEN_COEFFICIENT = 125;

    /** The highest token coefficient, in milliseconds. */
    public static final int MAX_TOKEN_COEFFICIENT = 100_000;

    /** Uses one link at a time. */
    public static final String DEFAULT_LINK_MODE = "passive";
}
