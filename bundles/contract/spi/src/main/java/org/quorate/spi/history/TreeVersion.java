package org.quorate.spi.history;

/**
 * Identifies a state of the cluster file system. It holds no reference to the content, because steps are queued until
 * they are written and would otherwise keep that content in memory.
 *
 * @param version increases by one with each change
 * @param writer unsigned ID of the node that made the last change
 * @param timeSeconds time of the last change, in unsigned seconds since the epoch
 */
public record TreeVersion(long version, int writer, int timeSeconds) {}
