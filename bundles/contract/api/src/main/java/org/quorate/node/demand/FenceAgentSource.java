package org.quorate.node.demand;

/** A delayed service that registers fence agents when the fencing service binds it. */
public interface FenceAgentSource {}
