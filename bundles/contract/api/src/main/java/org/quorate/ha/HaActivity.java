package org.quorate.ha;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Supplements {@link HaStatus}.
 *
 * @param stale whether this node lacks quorum or is stalled, so that the status is the last known one and may be wrong
 * @param disarmMode empty while HA is armed
 * @param guests the services that have a location of their own
 * @param moves by service: the move that is under way
 */
public record HaActivity(
        boolean stale, Arming arming, Optional<DisarmMode> disarmMode, Set<String> guests, Map<String, Move> moves) {
    /** The activity of a quorate cluster without services. */
    public static final HaActivity IDLE = new HaActivity(false, Arming.STANDBY, Optional.empty(), Set.of(), Map.of());

    /** Copies the collections. */
    public HaActivity {
        guests = Set.copyOf(guests);
        moves = Map.copyOf(moves);
    }

    /** Returns the word for the state of a service: that of its {@link ServiceState}, {@code migrate} or {@code stale}. */
    public String stateOf(HaService service) {
        var move = moves.get(service.id());
        return stale ? "stale" : move != null && move.live() ? "migrate" : word(service.state());
    }

    /** Describes {@link #arming} for the operator. Whether a node can be fenced is in {@link HaNode#fencing}. */
    public String describeArming() {
        var mode = disarmMode.map(HaActivity::word).orElse("");
        return word(arming)
                + switch (arming) {
                    case ARMED -> " (failed nodes are fenced)";
                    case STANDBY -> " (no resources)";
                    case DISARMING -> " (resource mode " + mode + ", waiting for fences, moves and watchdogs)";
                    case DISARMED -> " (resource mode " + mode + ", failed nodes are not fenced)";
                };
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** Describes whether HA fences nodes and recovers services. */
    public enum Arming {
        /** It does. */
        ARMED,
        /** It would, but there are no services. */
        STANDBY,
        /** It waits for moves and recoveries to end, and for the nodes to stop their watchdogs. */
        DISARMING,
        /** It does not, and the watchdogs of all online nodes are stopped. */
        DISARMED
    }

    /**
     * The move of a guest.
     *
     * @param live whether a migration was requested, as opposed to a relocation
     */
    public record Move(String source, String target, boolean live) {}
}
