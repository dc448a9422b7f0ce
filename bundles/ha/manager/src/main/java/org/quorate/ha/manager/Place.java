package org.quorate.ha.manager;

/** A node since its last boot. */
public record Place(String node, String boot) {}
