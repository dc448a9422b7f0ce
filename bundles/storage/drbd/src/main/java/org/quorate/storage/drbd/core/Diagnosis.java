package org.quorate.storage.drbd.core;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.storage.drbd.core.Generation.Relation;

/** The state of a resource across the nodes. The problem and the remedy are empty if the operator has nothing to do. */
public record Diagnosis(State state, String problem, String remedy) {
    /** The states that {@code docs/guide/drbd.md} describes. */
    public enum State {
        CONNECTED,
        SYNCHRONIZING,
        DEGRADED,
        SPLIT_BRAIN,
        UNRELATED,
        LINK_DOWN,
        DISCONNECTED,
        PEER_MISSING,
        DOWN;

        /** Returns the name for output, such as {@code split-brain}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Diagnoses a resource from its copies, by node. */
    public static Diagnosis of(String resource, SortedMap<String, Copy> copies) {
        var up = copies.values().stream().filter(Copy::isUp).toList();
        if (up.isEmpty()) {
            return new Diagnosis(State.DOWN, "", "");
        }
        var subject = "DRBD resource " + resource;
        if (up.stream().allMatch(Copy::isConnected)) {
            return connected(subject, copies, up);
        }
        var all = nodes(copies, Copy::isUp);
        var relation = up.size() == 2 ? compare(up.getFirst(), up.getLast()) : Relation.COMPATIBLE;
        if (relation == Relation.DIVERGED) {
            return new Diagnosis(
                    State.SPLIT_BRAIN,
                    subject + " has a split brain: the copies on " + all + " have diverged",
                    "decide whose data to keep, and run 'quorate drbd resolve " + resource
                            + " --keep NODE' in 'quorate shell'");
        }
        if (relation == Relation.UNRELATED) {
            return new Diagnosis(
                    State.UNRELATED,
                    subject + " has unrelated data on " + all,
                    "check that both nodes use the intended disks; DRBD does not connect them");
        }
        var down = nodes(copies, copy -> !copy.isUp());
        if (!down.isEmpty()) {
            return new Diagnosis(
                    State.PEER_MISSING,
                    subject + " is not started on " + down,
                    "run 'drbdadm up " + resource + "' there");
        }
        if (up.size() == 1) {
            return new Diagnosis(
                    State.PEER_MISSING,
                    subject + " is not connected on " + all + ", and no other online node reports it",
                    "start the peer, or check DRBD there; a split brain cannot be detected without the peer");
        }
        var standAlone = nodes(copies, Copy::isStandAlone);
        if (!standAlone.isEmpty()) {
            return new Diagnosis(
                    State.DISCONNECTED,
                    subject + " is disconnected (StandAlone) on " + standAlone,
                    "unless this is intended, run 'drbdadm connect " + resource
                            + "' there; if DRBD disconnects again, read the kernel log");
        }
        return new Diagnosis(
                State.LINK_DOWN,
                subject + " waits for a connection on " + nodes(copies, copy -> !copy.isConnected()),
                "check the replication network, and that the firewall allows the resource's port");
    }

    private static Diagnosis connected(String subject, SortedMap<String, Copy> copies, List<Copy> up) {
        if (up.stream()
                .flatMap(copy -> copy.replication().stream())
                .anyMatch(state -> state.contains("Sync") || state.startsWith("WFBitMap"))) {
            return new Diagnosis(State.SYNCHRONIZING, "", "");
        }
        var degraded = nodes(
                copies,
                copy -> copy.volumes().stream()
                        .anyMatch(volume ->
                                !Set.of("UpToDate", StatusOutput.CLIENT).contains(volume.disk())));
        return degraded.isEmpty()
                ? new Diagnosis(State.CONNECTED, "", "")
                : new Diagnosis(
                        State.DEGRADED,
                        subject + " has no up-to-date disk on " + degraded,
                        "check the backing disk and the kernel log there; a new resource needs its initial synchronization");
    }

    /** DRBD overwrites an inconsistent disk whatever its generation, so only consistent ones can conflict. */
    private static Relation compare(Copy first, Copy second) {
        var worst = Relation.COMPATIBLE;
        if (!first.isComparable() || !second.isComparable()) {
            return worst;
        }
        for (var one : first.volumes()) {
            for (var other : second.volumes()) {
                if (one.number() == other.number() && one.isConsistent() && other.isConsistent()) {
                    var relation = Generation.parse(one.generation())
                            .flatMap(own -> Generation.parse(other.generation()).map(own::compare))
                            .orElse(Relation.COMPATIBLE);
                    worst = Collections.max(List.of(worst, relation));
                }
            }
        }
        return worst;
    }

    private static String nodes(SortedMap<String, Copy> copies, Predicate<Copy> selected) {
        return copies.entrySet().stream()
                .filter(entry -> selected.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(" and "));
    }
}
