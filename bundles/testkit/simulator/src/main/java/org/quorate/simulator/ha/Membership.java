package org.quorate.simulator.ha;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Partition.Trait;

/** A model of rings, of the quorum rules of {@code votequorum(5)}, and of the choice of a replica when nodes meet. */
final class Membership {
    private static final long RING_STEP = 4;
    private static final long VERSIONS_PER_RING = 1_000_000_000L;
    private static final long LAST_MAN_STANDING_MILLIS = 10_000;

    private final HaWorld world;

    /** The quorum device votes for the ring of this node, or of the next one that is up. */
    private int favoured;

    /** A ring as its members know it. They notice a lost member only when the next ring forms. */
    static final class Ring {
        final long sequence;
        final List<Machine> members;
        boolean quorate;
        boolean deviceVote;

        Ring(long sequence, List<Machine> members) {
            this.sequence = sequence;
            this.members = List.copyOf(members);
        }

        boolean isIntact() {
            return !members.isEmpty()
                    && members.stream()
                            .allMatch(member -> member.ring == this
                                    && member.side() == members.getFirst().side());
        }
    }

    Membership(HaWorld world) {
        this.world = world;
    }

    /** Forms new rings after the time that failure detection takes. */
    void changed() {
        world.after(world.chance.between(300, 4000), this::form);
    }

    void favour(int index) {
        favoured = index;
    }

    private void form() {
        var sides = new TreeMap<Integer, List<Machine>>();
        world.machines.stream()
                .filter(machine -> machine.process().isPresent())
                .forEach(machine -> sides.computeIfAbsent(machine.side(), _ -> new ArrayList<>())
                        .add(machine));
        for (var members : sides.values()) {
            var ring = members.getFirst().ring;
            if (!ring.isIntact() || !ring.members.equals(members)) {
                install(members);
            }
        }
        count();
    }

    /** Gives a process that has just started its first ring. */
    void formAlone(Machine machine) {
        install(List.of(machine));
        count();
    }

    private void install(List<Machine> members) {
        long sequence =
                members.stream().mapToLong(member -> member.lastRing).max().orElseThrow() + RING_STEP;
        var ring = new Ring(sequence, members);
        var files = members.stream()
                .map(member -> member.files)
                .max(Comparator.comparingLong(replica -> replica.version))
                .orElseThrow();
        boolean majority = 2 * members.size() > world.machines.size();
        if (majority) {
            files = files.next(next -> next.version = Math.max(next.version, sequence * VERSIONS_PER_RING));
        }
        int expected = Math.max(
                members.size(),
                members.stream().mapToInt(member -> member.expected).max().orElseThrow());
        for (var member : members) {
            member.ring = ring;
            member.lastRing = sequence;
            member.files = files;
            member.expected = expected;
            member.hasSeenAll |= members.size() == world.machines.size();
            member.rebootChain = majority ? 0 : member.rebootChain;
        }
        world.note("ring " + sequence + " " + members);
        if (world.plan.layout() == Layout.LAST_MAN_STANDING && members.size() > 1) {
            world.after(LAST_MAN_STANDING_MILLIS, () -> {
                if (ring.quorate && ring.isIntact()) {
                    members.forEach(member -> member.expected = members.size());
                }
            });
        }
    }

    /** Counts the votes of all rings. */
    void count() {
        int size = world.machines.size();
        Ring voted = null;
        for (int i = 0; i < size && voted == null && world.plan.layout().hasQuorumDevice(); i++) {
            var machine = world.machines.get((favoured + i) % size);
            voted = machine.process().isPresent() && !machine.separated ? machine.ring : null;
        }
        for (var machine : world.machines) {
            var ring = machine.ring;
            if (machine.process().isPresent() && !ring.members.isEmpty()) {
                ring.deviceVote = ring == voted;
                ring.quorate = isQuorate(machine);
            }
        }
        world.machines.forEach(machine -> machine.process().ifPresent(NodeProcess::counted));
    }

    private boolean isQuorate(Machine machine) {
        var ring = machine.ring;
        int votes = ring.members.size();
        return machine.separated
                || 2 * votes > machine.expected
                || switch (world.plan.layout()) {
                    case TWO_NODE -> true;
                    case WAIT_FOR_ALL -> machine.hasSeenAll;
                    case QDEVICE, QDEVICE_WATCHDOG -> 2 * votes == machine.expected && ring.deviceVote;
                    case TIE_BREAKER -> 2 * votes == machine.expected && ring.members.getFirst().id == 1;
                    case MAJORITY, WATCHDOG, LAST_MAN_STANDING -> false;
                };
    }

    /** Returns what the quorum service of a machine reports. */
    Partition partition(Machine machine) {
        var ring = machine.ring;
        if (machine.separated) {
            var alone = new Partition.Node(machine.name, machine.id, 1, 1, true, true);
            return new Partition(ring.sequence, ring.quorate, List.of(alone), 0, Set.of(Trait.STANDALONE));
        }
        var traits = new HashSet<>(world.plan.layout().traits());
        if (ring.deviceVote) {
            traits.add(Trait.DEVICE_VOTE);
        }
        if (machine.expected < world.machines.size()) {
            traits.add(Trait.LOWERED);
        }
        var nodes = world.machines.stream()
                .map(node -> {
                    boolean member = node == machine || ring.members.contains(node);
                    return new Partition.Node(node.name, node.id, 1, member ? 1 : 0, member, member);
                })
                .toList();
        return new Partition(
                ring.sequence, ring.quorate, nodes, world.plan.layout().hasQuorumDevice() ? 1 : 0, traits);
    }

    static Set<Integer> ids(Ring ring) {
        return ring.members.stream().map(member -> member.id).collect(Collectors.toSet());
    }
}
