package org.quorate.ha.manager;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.Scheduling.Mode;

/** Moves one set of running guests at a time while the load of the nodes stays uneven. Not thread safe. */
public final class Rebalancer {
    /** Starts the log message about a move. */
    public static final String LOG_PREFIX = "rebalancing: ";

    /** A set that did not arrive is left alone for this long. */
    private static final long FAILED_NANOS = Duration.ofHours(1).toNanos();

    /** Imbalances are compared with this precision, so that rounding errors do not break ties. */
    private static final double PRECISION = 1e12;

    private final long roundNanos;
    private final BiPredicate<String, String> mayMove;
    private final Map<String, Long> failedNanos = new HashMap<>();
    private @Nullable Long lastRoundNanos;
    private @Nullable Move last;
    private int rounds;

    /** A move of a service with its set, and the imbalance before and after it. */
    public record Move(String service, String target, double before, double after) {
        /** Returns the request that performs the move. */
        public Request request() {
            return new Request.Relocate(service, target, true);
        }

        /** Describes the move for the log. */
        public String text() {
            return String.format(
                    Locale.ROOT,
                    LOG_PREFIX + "%s moves to %s, which reduces the imbalance from %.2f to %.2f",
                    service,
                    target,
                    before,
                    after);
        }
    }

    private record Candidate(String service, String target, Utilization result) {}

    /**
     * Creates a rebalancer.
     *
     * @param round the interval at which the load is examined; the measurements must be renewed within it
     * @param mayMove tells whether a guest can go to a node without copying its disks
     */
    public Rebalancer(Duration round, BiPredicate<String, String> mayMove) {
        this.roundNanos = round.toNanos();
        this.mayMove = mayMove;
    }

    /** Returns the move that is due. The master calls this for each plan. */
    public Optional<Move> poll(World world, Plan plan, long nowNanos) {
        var settings = world.scheduler().scheduling().rebalancing();
        if (!settings.enabled() || lastRoundNanos != null && nowNanos - lastRoundNanos < roundNanos) {
            return Optional.empty();
        }
        lastRoundNanos = nowNanos;
        if (Disarm.isBusy(plan) || plan.disarm().isPresent() || !world.hold().isEmpty()) {
            rounds = 0;
            return Optional.empty();
        }
        var placement = Placement.of(world, plan);
        if (last != null) { // this round is skipped, so that the measurements show the move
            conclude(last, plan, placement, nowNanos);
            return Optional.empty();
        }
        var now = world.scheduler()
                .utilization(placement.usable(), isMeasured(world) ? Map.of() : placement.occupied())
                .orElse(null);
        rounds = now == null || now.imbalance() <= settings.threshold() ? 0 : rounds + 1;
        if (now == null || rounds < Math.max(1, settings.holdRounds())) {
            return Optional.empty();
        }
        rounds = 0;
        last = best(candidates(world, plan, placement, now), settings.topsis())
                .map(best -> new Move(
                        best.service(),
                        best.target(),
                        now.imbalance(),
                        best.result().imbalance()))
                .filter(move -> rounded(move.after()) < rounded(move.before())
                        && (move.before() - move.after()) / move.before() >= settings.margin())
                .orElse(null);
        return Optional.ofNullable(last);
    }

    private void conclude(Move move, Plan plan, Placement placement, long nowNanos) {
        if (placement.sets().setOf(move.service()).stream()
                .anyMatch(member -> !plan.of(member).node().equals(move.target()))) {
            failedNanos.put(move.service(), nowNanos);
        }
        last = null;
    }

    private static boolean isMeasured(World world) {
        return world.scheduler().scheduling().mode() == Mode.DYNAMIC;
    }

    /** Lists the moves by service and target. The member with the lowest id stands for its set. */
    private List<Candidate> candidates(World world, Plan plan, Placement placement, Utilization now) {
        failedNanos.values().removeIf(since -> lastRoundNanos != null && lastRoundNanos - since > FAILED_NANOS);
        var candidates = new ArrayList<Candidate>();
        plan.services().forEach((service, assignment) -> {
            var set = placement.sets().setOf(service);
            if (service.equals(set.first())
                    && set.containsAll(placement.sets().companions(service))
                    && !failedNanos.containsKey(service)
                    && placement.isUsable(assignment.node())
                    && set.stream().allMatch(member -> runsOn(world, plan, member, assignment.node()))) {
                for (var target : placement.targets(service)) {
                    if (!target.equals(assignment.node())) {
                        moved(world, now, set, assignment.node(), target)
                                .ifPresent(result -> candidates.add(new Candidate(service, target, result)));
                    }
                }
            }
        });
        return candidates;
    }

    private static boolean runsOn(World world, Plan plan, String service, String node) {
        var resource = world.resources().get(service);
        var assignment = plan.of(service);
        return resource != null
                && resource.requested() == RequestedState.STARTED
                && assignment.state() == ServiceState.STARTED
                && assignment.node().equals(node)
                && assignment.tried().isEmpty()
                && world.holdOf(service).isEmpty();
    }

    /** Returns the load after a move; empty if a member cannot go there, or no member has a known load. */
    private Optional<Utilization> moved(World world, Utilization now, Set<String> set, String source, String target) {
        Utilization result = null;
        for (var member : set) {
            if (world.sites().obstacles(member).containsKey(target) || !mayMove.test(member, target)) {
                return Optional.empty();
            }
            var guest = world.scheduler().loads().guests().get(member);
            if (guest != null) {
                result = (result == null ? now : result)
                        .minus(source, isMeasured(world) ? guest.used() : now.reserved(guest.size(), source))
                        .plus(target, isMeasured(world) ? guest.used() : now.reserved(guest.size(), target));
            }
        }
        return Optional.ofNullable(result);
    }

    private static Optional<Candidate> best(List<Candidate> candidates, boolean topsis) {
        if (topsis && !candidates.isEmpty()) {
            return Optional.of(candidates.get(
                    Utilization.best(candidates.stream().map(Candidate::result).toList())));
        }
        return candidates.stream()
                .min(Comparator.comparingLong(
                        candidate -> rounded(candidate.result().imbalance())));
    }

    private static long rounded(double imbalance) {
        return Math.round(imbalance * PRECISION);
    }
}
