package org.quorate.tree;

import java.util.List;

/**
 * The state of this node's replica.
 *
 * @param version the file system version, which every change increases
 * @param entries the number of entries, including the root
 * @param bytes the total size of all content
 * @param maxEntries the limit of {@code entries}
 * @param maxBytes the limit of {@code bytes}
 * @param quorate whether quorum permits changes
 * @param phase {@code synced}, or a description of what the replica is waiting for
 * @param members the ids of the nodes whose replicas are in the group
 * @param checksum a hexadecimal checksum of all entries; equal on all synced nodes at the same version
 */
public record TreeStatus(
        long version,
        int entries,
        long bytes,
        int maxEntries,
        long maxBytes,
        boolean quorate,
        String phase,
        List<Integer> members,
        String checksum) {}
