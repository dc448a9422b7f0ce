package org.quorate.simulator.ha;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Knows which machines were fenced or acknowledged by a partition without a majority, and have not learned of it. Such a machine may later
 * believe that it has the newest copy. Only a fence device can then keep it from starting a service a second time; see {@code
 * docs/design/limits.md}.
 */
final class Takeovers {
    private final RingWorld world;

    /** By machine: the machines that have taken over from it, and that it has not met since. */
    private final Map<Machine, Set<Integer>> unnoticed = new HashMap<>();

    /** The machine on which the {@code onboot} guest has last started, unless it was fenced since. */
    private Optional<Machine> owner = Optional.empty();

    Takeovers(RingWorld world) {
        this.world = world;
    }

    void fenced(Machine victim, Machine by) {
        var partition = world.node(by).members();
        if (2 * partition.size() <= world.machines.size()) {
            unnoticed.computeIfAbsent(victim, _ -> new HashSet<>()).addAll(partition);
        }
    }

    /** A restored machine has forgotten everything that the others have done since the image was taken. */
    void restored(Machine machine) {
        world.machines.stream()
                .filter(other -> other != machine)
                .forEach(other ->
                        unnoticed.computeIfAbsent(machine, _ -> new HashSet<>()).add(other.id));
    }

    void onbootGuestStarted(Machine machine) {
        owner = Optional.of(machine);
    }

    Optional<Machine> ownerOfOnbootGuest() {
        return owner;
    }

    /** Notes that a machine was fenced, or knows after a move or a merge that the guest is no longer its own. */
    void onbootGuestHasLeft(Machine machine) {
        owner = owner.filter(last -> last != machine);
    }

    void met(Machine machine, Set<Integer> members) {
        // The services of both sides keep running for a moment after their rings have merged.
        world.after(10_000, () -> {
            if (world.node(machine).members().containsAll(members)) {
                unnoticed.getOrDefault(machine, new HashSet<>()).removeAll(members);
            }
        });
    }

    /**
     * Returns whether one of these machines has missed its takeover by the partition of another, and had no working fence device to make up
     * for that. Forced quorum is no excuse, because the operator must then acknowledge the absent nodes.
     */
    boolean excuses(List<Machine> hosts) {
        return hosts.stream()
                .anyMatch(host -> hosts.stream().anyMatch(other -> hasMissed(host, other))
                        && !world.cluster.judge().isForcedMinority(world.node(host))
                        && (!world.options.devices() || host.fencingFailedInBoot == host.boot()));
    }

    private boolean hasMissed(Machine host, Machine other) {
        var takers = unnoticed.getOrDefault(host, Set.of());
        return other != host
                && (takers.contains(other.id)
                        || world.node(other).members().stream().anyMatch(takers::contains));
    }
}
