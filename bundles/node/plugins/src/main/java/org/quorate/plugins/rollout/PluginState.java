package org.quorate.plugins.rollout;

/**
 * The state of a plugin on one node.
 *
 * @param sha256 the digest of the JAR if it came from a rollout; otherwise empty
 * @param singletons {@code leading} if its cluster singletons run on the node, {@code standby} if they do not; empty if it has none
 */
public record PluginState(
        String name, String version, String sha256, String state, String source, String detail, String singletons) {}
