package org.quorate.simulator.leader;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.quorate.conditions.election.Term;
import org.quorate.conditions.election.Timing;
import org.quorate.simulator.world.Chance;

/** Five nodes that run the production election against a model of the cluster file system, in simulated time. */
final class LeaderWorld {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1000 * MILLI;

    /** Ways to end a term. */
    enum Fault {
        CRASH,
        QUICK_RESTART,
        PARTITION,
        PLUGIN_REMOVED,
        WRONG_CANDIDATES,
        PAUSE
    }

    private record Event(long at, long order, Runnable action) {}

    final Chance chance;
    final Timing timing;
    final List<LeaderNode> nodes = new ArrayList<>();

    private final PriorityQueue<Event> agenda =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final TreeMap<Long, Term> terms = new TreeMap<>();
    private long order;
    private long version;
    private long highestToken;

    long now;
    long wrongCandidatesUntil;

    /** Activations with a new token. */
    int failovers;

    /** Activations while another instance was active, and whether that instance's process had been paused. */
    int overlaps;

    int overlapsAfterPause;

    /** Activations that did not have a higher token than every other active instance. */
    int unfenced;

    LeaderWorld(long seed, Timing timing) {
        this.chance = new Chance(seed, 1);
        this.timing = timing;
        for (int id = 1; id <= 5; id++) {
            nodes.add(new LeaderNode(this, id));
        }
        nodes.forEach(LeaderNode::start);
    }

    void after(long nanos, Runnable action) {
        agenda.add(new Event(now + nanos, order++, action));
    }

    private void advance(long nanos) {
        long end = now + nanos;
        while (!agenda.isEmpty() && agenda.peek().at <= end) {
            var event = agenda.remove();
            now = event.at;
            event.action.run();
        }
        now = end;
    }

    /** Applies a fault to the leader, often a second one to any node during the failover, and checks that a leader returns. */
    void failOver(List<Fault> faults) {
        awaitLeader().suffer(faults.get(chance.below(faults.size())));
        advance(chance.between(0, 15 * SECOND));
        if (chance.oneIn(2)) {
            nodes.get(chance.below(nodes.size())).suffer(faults.get(chance.below(faults.size())));
        }
        advance(chance.between(0, 15 * SECOND));
    }

    private LeaderNode awaitLeader() {
        for (int seconds = 0; seconds < 90; seconds++) {
            var leader = nodes.stream().filter(LeaderNode::isActive).findFirst();
            if (leader.isPresent()) {
                return leader.get();
            }
            advance(SECOND);
        }
        throw new AssertionError("no leader within 90 s, at " + now / SECOND + " s; terms " + terms);
    }

    void activated(LeaderNode node, long token) {
        if (token > highestToken) {
            highestToken = token;
            failovers++;
        }
        for (var other : nodes) {
            if (other != node && other.isActive()) {
                if (other.wasPaused() || node.wasPaused()) {
                    overlapsAfterPause++;
                } else {
                    overlaps++;
                }
                if (other.token() >= token && !node.wasPaused()) {
                    unfenced++;
                }
            }
        }
    }

    Optional<Term> latest() {
        return terms.isEmpty()
                ? Optional.empty()
                : Optional.of(terms.lastEntry().getValue());
    }

    /** Returns the version that created the term, or 0 if it exists. */
    long claim(long number, int owner) {
        if (terms.putIfAbsent(number, new Term(number, owner, false)) != null) {
            return 0;
        }
        terms.headMap(number).clear();
        return ++version;
    }

    void release(long number) {
        terms.computeIfPresent(number, (_, term) -> new Term(number, term.owner(), true));
    }

    /** The membership of the process group as one node sees it. */
    List<Integer> candidates() {
        boolean wrong = now < wrongCandidatesUntil;
        return nodes.stream()
                .filter(node -> wrong ? chance.oneIn(2) : node.isInGroup())
                .map(node -> node.id)
                .toList();
    }
}
