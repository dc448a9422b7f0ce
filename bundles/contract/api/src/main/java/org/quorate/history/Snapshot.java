package org.quorate.history;

/**
 * A tree that was replaced by that of other nodes and had changes that they never got.
 *
 * @param name counts as a version
 * @param version that it had
 * @param timeSeconds of its last change, since the epoch, unsigned
 * @param replacedBy version of the tree that took its place
 * @param entries how many entries differ between the two
 */
public record Snapshot(String name, long version, int timeSeconds, long replacedBy, int entries) {}
