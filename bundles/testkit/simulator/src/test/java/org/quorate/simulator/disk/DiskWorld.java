package org.quorate.simulator.disk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.quorum.disk.lease.DiskRules;
import org.quorate.quorum.disk.lease.LeaseProtocol;
import org.quorate.quorum.disk.lease.Ring;
import org.quorate.quorum.votes.UnusableRulesException;
import org.quorate.quorum.votes.VoteEvent;
import org.quorate.quorum.votes.VoteOptions;
import org.quorate.quorum.votes.VoteRules;
import org.quorate.simulator.world.Chance;

/** Machines with one vote each, a quorum disk and a network. Times are milliseconds; machines are numbered from 0. */
final class DiskWorld {
    static final int TIMEOUT_MILLIS = 4000;
    static final String TWO_SIDES = "two sides are quorate";

    private static final VoteOptions OPTIONS = new VoteOptions(
            OptionalInt.empty(),
            false,
            Optional.empty(),
            false,
            0,
            Optional.empty(),
            false,
            false,
            true,
            OptionalInt.of(1));

    private record Event(long at, long order, Runnable action) {}

    final Chance chance;
    final List<DiskPath> paths = new ArrayList<>();
    final List<DiskNode> nodes = new ArrayList<>();

    /** Machines with the same number reach each other. */
    final int[] sides;

    /** The number of events after which a partition was quorate only by the disk. */
    long diskChecks;

    private final boolean startAlone;
    private final Queue<Event> agenda =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final Queue<Runnable> messages = new ArrayDeque<>();
    private long now;
    private long events;
    private long rings;

    DiskWorld(long seed, int size, boolean startAlone) {
        this.chance = new Chance(seed, 0);
        this.sides = new int[size];
        this.startAlone = startAlone;
        var disk = new byte[LeaseProtocol.SECTORS * DiskPath.SECTOR_BYTES];
        for (int i = 0; i < size; i++) {
            paths.add(new DiskPath(this, new Chance(seed, i + 1), disk));
            nodes.add(boot(i));
        }
        after(0, this::detect);
    }

    long now() {
        return now;
    }

    void after(long millis, Runnable action) {
        agenda.add(new Event(now + millis, events++, action));
    }

    /** Starts a machine's node if it is down. */
    void start(int machine) {
        if (!nodes.get(machine).alive) {
            nodes.set(machine, boot(machine));
        }
    }

    /** A node may have another timeout than the others, as during a change of the configuration. */
    private DiskNode boot(int machine) {
        var votes = new TreeMap<Integer, Integer>();
        var voters = new TreeMap<Integer, DiskRules.Voter>();
        for (int id = 1; id <= sides.length; id++) {
            votes.put(id, 1);
            voters.put(id, new DiskRules.Voter(id, 1));
        }
        int timeout = chance.oneIn(8) ? 2 * TIMEOUT_MILLIS : TIMEOUT_MILLIS;
        try {
            var node = new DiskNode(
                    this,
                    paths.get(machine),
                    new Chance(chance.next(), 0),
                    new DiskRules(machine + 1, voters, timeout, 3 * TIMEOUT_MILLIS, startAlone),
                    VoteRules.of(machine + 1, 1, votes, OPTIONS));
            after(0, node::round);
            return node;
        } catch (UnusableRulesException e) {
            throw new AssertionError(e);
        }
    }

    /** Delivers, in one order, to the running members of the sender's ring that it reaches. */
    void multicast(DiskNode sender, Consumer<DiskNode> delivery) {
        for (var node : reachedBy(sender)) {
            if (node.ring.equals(sender.ring) && !node.ring.equals(Ring.NONE)) {
                messages.add(() -> delivery.accept(node));
            }
        }
    }

    private List<DiskNode> reachedBy(DiskNode origin) {
        return nodes.stream()
                .filter(node -> node.isRunning() && sides[node.id - 1] == sides[origin.id - 1])
                .toList();
    }

    /** Lets one node notice a change, so that each side does so at its own time. */
    private void detect() {
        var members = reachedBy(nodes.get(chance.below(nodes.size())));
        var ids = members.stream().map(node -> node.id).toList();
        if (members.stream()
                .anyMatch(node -> !node.counted.equals(members.getFirst().ring)
                        || !node.members().equals(Set.copyOf(ids)))) {
            form(members, ids);
        }
        after(chance.magnitude(20, TIMEOUT_MILLIS / nodes.size()), this::detect);
    }

    private void form(List<DiskNode> members, List<Integer> ids) {
        var ring = new Ring(ids.getFirst(), ++rings);
        var previous = members.stream().collect(Collectors.groupingBy(node -> node.ring));
        previous.values()
                .forEach(together -> together.forEach(node -> {
                    var transitional = node.ring.equals(Ring.NONE) ? List.of(node) : together;
                    node.ring = ring;
                    node.on(new VoteEvent.SyncBegan(
                            transitional.stream().map(other -> other.id).toList(), ids));
                }));
        members.forEach(node -> node.on(new VoteEvent.SyncTurn()));
        deliver();
        for (var node : members) {
            if (chance.oneIn(20)) {
                node.on(new VoteEvent.SyncAborted());
            } else {
                node.activate();
            }
        }
    }

    private void deliver() {
        while (!messages.isEmpty()) {
            messages.remove().run();
        }
    }

    /** Runs for this long, and checks the invariant after each event. */
    void run(long millis) {
        long end = now + millis;
        while (agenda.element().at() <= end) {
            var event = agenda.remove();
            now = event.at();
            event.action().run();
            deliver();
            check();
        }
        now = end;
    }

    /**
     * A node may still believe in a ring that is over, so two rings count as two sides if they have no common member,
     * or if both need the disk and neither node is a member of the other's ring.
     */
    private void check() {
        for (var a : nodes) {
            if (!a.isQuorate() || !a.needsDisk()) {
                continue;
            }
            diskChecks++;
            for (var b : nodes) {
                if (b.isQuorate()
                        && !a.members().contains(b.id)
                        && !b.members().contains(a.id)
                        && (b.needsDisk() || b.members().stream().noneMatch(a.members()::contains))) {
                    throw new IllegalStateException("%s at %d ms: node %d in %s, and node %d in %s"
                            .formatted(TWO_SIDES, now, a.id, a.members(), b.id, b.members()));
                }
            }
        }
    }

    List<Integer> quorateNodes() {
        return nodes.stream().filter(DiskNode::isQuorate).map(node -> node.id).toList();
    }
}
