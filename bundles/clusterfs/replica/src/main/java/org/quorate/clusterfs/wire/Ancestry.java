package org.quorate.clusterfs.wire;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Provenance;

/**
 * What a member reports about its copy, so that all members can rank it.
 *
 * @param node the member's node name
 * @param fenceRecords the version of each fencing record in the copy, by the name of the fenced node
 * @param majority ids of the nodes of the last majority that the member's process has confirmed; empty if there was none
 * @param forgotten the member has lost the changes up to this version with its database; 0 if it never has
 * @param evidence null from release 0.3.0
 */
public record Ancestry(
        Provenance provenance,
        String node,
        Map<String, Long> fenceRecords,
        Set<Integer> majority,
        long forgotten,
        @Nullable Evidence evidence) {
    /**
     * What a member knows about absent nodes.
     *
     * @param fenceSeconds when each of the fencing records was written; since the epoch, unsigned
     * @param witnessed ids of the nodes that the member's process has met or seen fenced
     */
    public record Evidence(Map<String, Integer> fenceSeconds, Set<Integer> witnessed) {
        /** Keeps copies of the collections. */
        public Evidence {
            fenceSeconds = Map.copyOf(fenceSeconds);
            witnessed = Set.copyOf(witnessed);
        }
    }

    /** Keeps copies of the collections. */
    public Ancestry {
        fenceRecords = Map.copyOf(fenceRecords);
        majority = Set.copyOf(majority);
    }
}
