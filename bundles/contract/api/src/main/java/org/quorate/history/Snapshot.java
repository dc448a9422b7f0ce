package org.quorate.history;

/**
 * A local copy of the cluster file system that was replaced during synchronization and had changes that the other nodes
 * never received.
 *
 * @param name usable wherever a version is expected
 * @param version version of the replaced copy
 * @param timeSeconds time of its last change, in unsigned seconds since the epoch
 * @param replacedBy version of the copy that replaced it
 * @param entries number of entries that differ between the two
 */
public record Snapshot(String name, long version, int timeSeconds, long replacedBy, int entries) {}
