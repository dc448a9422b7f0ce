package org.quorate.simulator.ha;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Partition.Trait;
import org.quorate.quorum.votes.DeviceVote;
import org.quorate.simulator.node.SimulatedNode;

/** Translates a node's vote tally for the HA logic, as {@code NodeHost} does. */
final class Partitions {
    private Partitions() {}

    static Partition alone(Machine machine) {
        var node = new Partition.Node(machine.name, machine.id, 1, 1, true, true);
        return new Partition(1, true, List.of(node), 0, Set.of(Trait.STANDALONE));
    }

    static Partition beforeRing(RingWorld world) {
        return new Partition(0, false, nodes(world, Map.of()), 0, Set.of());
    }

    static Partition counted(RingWorld world, SimulatedNode node) {
        var count = node.count();
        var traits = EnumSet.noneOf(Trait.class);
        for (var feature : count.features()) {
            traits.add(
                    switch (feature) {
                        case TWO_NODE -> Trait.TWO_NODE;
                        case WAIT_FOR_ALL -> Trait.WAIT_FOR_ALL;
                        case LAST_MAN_STANDING, ALLOW_DOWNSCALE -> Trait.SHRINKING;
                        case AUTO_TIE_BREAKER -> Trait.TIE_BREAKER;
                    });
        }
        if (count.devices().get(node.id()) == DeviceVote.FOR) {
            traits.add(Trait.DEVICE_VOTE);
        }
        if (count.highestExpected() < world.machines.size()) {
            traits.add(Trait.LOWERED);
        }
        return new Partition(
                node.ring().sequence(), count.quorate(), nodes(world, count.members()), count.deviceVotes(), traits);
    }

    static List<Partition.Node> nodes(HaWorld world, Map<Integer, Integer> cast) {
        return world.machines.stream()
                .map(each -> {
                    boolean member = cast.containsKey(each.id);
                    return new Partition.Node(each.name, each.id, 1, cast.getOrDefault(each.id, 0), member, member);
                })
                .toList();
    }
}
