package org.quorate.config.replicated;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.CorosyncConf;
import org.quorate.config.plan.Relocation;
import org.quorate.config.readdress.Provisional;

/**
 * How a running ring reaches new addresses.
 *
 * @param candidate the file to try
 * @param needsMajority whether the nodes switch together, which only more than half of them may do
 */
record MoveMethod(CorosyncConf candidate, boolean needsMajority, boolean temporaryPorts) {
    static MoveMethod of(ClusterMembers before, ClusterMembers after, ClusterConfig next) {
        return switch (Relocation.of(addresses(before), addresses(after))) {
            case BY_LINKS -> new MoveMethod(next.document(), false, false);
            case BY_SESSION -> new MoveMethod(next.document(), true, false);
            case BY_RESTART -> new MoveMethod(Provisional.withTemporaryPorts(next), true, true);
        };
    }

    private static Map<Integer, SortedMap<Integer, InetSocketAddress>> addresses(ClusterMembers members) {
        return members.nodes().stream().collect(Collectors.toMap(ResolvedNode::nodeId, ResolvedNode::addresses));
    }
}
