package org.quorate.inventory;

/**
 * A software-defined network zone on one node.
 *
 * @param name the zone ID
 * @param node the node name
 */
public record Zone(String name, String node) {}
