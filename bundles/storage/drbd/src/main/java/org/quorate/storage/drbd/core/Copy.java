package org.quorate.storage.drbd.core;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A resource on one node, in the terms of {@code drbdsetup status}.
 *
 * @param connections the state of the connection to each peer
 * @param replication the replication state of each volume to each peer
 */
public record Copy(
        String resource, String role, List<Volume> volumes, List<String> connections, List<String> replication) {
    static final String STANDALONE = "StandAlone";
    private static final String DOWN = "Down";
    private static final Set<String> CONSISTENT = Set.of("UpToDate", "Consistent", "Outdated");
    private static final Set<String> RECEIVING = Set.of("Established", "SyncTarget", "PausedSyncT");

    /**
     * One block device of a resource.
     *
     * @param generation the output of {@code drbdadm get-gi}; empty unless {@link Copy#isComparable}
     */
    public record Volume(int number, int minor, String disk, String generation) {
        /** Returns whether the disk is attached, and not in the middle of a resynchronization. */
        public boolean isConsistent() {
            return CONSISTENT.contains(disk);
        }
    }

    /** Copies the lists. */
    public Copy {
        volumes = List.copyOf(volumes);
        connections = List.copyOf(connections);
        replication = List.copyOf(replication);
    }

    /** Returns a resource that is configured but not started. */
    public static Copy down(String resource) {
        return new Copy(resource, DOWN, List.of(), List.of(), List.of());
    }

    /** Returns this copy with other volumes. */
    public Copy withVolumes(List<Volume> replacement) {
        return new Copy(resource, role, replacement, connections, replication);
    }

    /** Returns whether the resource is started. */
    public boolean isUp() {
        return !role.equals(DOWN);
    }

    /** Returns whether the node may write. */
    public boolean isPrimary() {
        return role.equals("Primary");
    }

    /** Returns whether all peers are connected. */
    public boolean isConnected() {
        return isUp() && connections.stream().allMatch("Connected"::equals);
    }

    /** Returns whether the node does not try to reach a peer. */
    public boolean isStandAlone() {
        return connections.contains(STANDALONE);
    }

    /** Returns whether the node has one peer and is not connected, so that only the data generations show a split brain. */
    public boolean isComparable() {
        return connections.size() == 1 && !isConnected();
    }

    /** Returns whether the handshake is complete, and each volume has or is receiving the peer's data. */
    public boolean followsPeer() {
        return isConnected() && !replication.isEmpty() && RECEIVING.containsAll(replication);
    }

    /** Returns the disk states, separated by commas. */
    public String disks() {
        return volumes.stream().map(Volume::disk).collect(Collectors.joining(","));
    }

    /** Returns the role, connection state and disk state, for a message. */
    public String summary() {
        return isUp() ? role + ", " + String.join(",", connections) + ", " + disks() : DOWN;
    }
}
