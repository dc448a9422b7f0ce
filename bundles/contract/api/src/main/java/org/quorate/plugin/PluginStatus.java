package org.quorate.plugin;

/**
 * The state of one plugin on one node.
 *
 * @param name the symbolic name of the bundle
 * @param node the name of the node
 * @param version the installed version; empty if the node does not have the plugin
 * @param state {@code active}, {@code faulty} (running, but a call has failed), {@code failed} (could not be started), {@code stopped},
 *     {@code pending} (the node does not have the cluster's version yet), {@code replaced} (by a product that contains it) or
 *     {@code offline}. Later releases may add states.
 * @param source {@code cluster} (from a rollout), {@code deploy} (from the node's {@code deploy} directory) or {@code built-in}
 * @param detail the last fault, or the reason for the state; may be empty
 */
public record PluginStatus(String name, String node, String version, String state, String source, String detail) {}
