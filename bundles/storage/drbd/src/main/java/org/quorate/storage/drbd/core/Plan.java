package org.quorate.storage.drbd.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.storage.drbd.core.Step.Action;

/**
 * The steps that resolve a split brain.
 *
 * @param survivor the node whose data is kept
 * @param victim the node whose changes are discarded
 * @param generations the data generations of both nodes, so that the plans for two different split brains differ
 * @param notes what the operator should know in addition
 */
public record Plan(
        String resource,
        String survivor,
        String victim,
        List<Step> steps,
        List<String> generations,
        List<String> notes) {
    /** Copies the lists. */
    public Plan {
        steps = List.copyOf(steps);
        generations = List.copyOf(generations);
        notes = List.copyOf(notes);
    }

    /** Plans from the present state of both nodes. */
    public static Plan of(String survivor, Inspection kept, String victim, Inspection discarded)
            throws RefusedException {
        var resource = kept.copy().resource();
        requireSplitBrain(resource, new TreeMap<>(Map.of(survivor, kept.copy(), victim, discarded.copy())));
        if (!kept.copy().volumes().stream().allMatch(Copy.Volume::isConsistent)) {
            throw new RefusedException("the copy of " + resource + " on " + survivor + " is "
                    + kept.copy().disks() + ", so it cannot be the source of all volumes; repair its disks first");
        }
        if (!discarded.users().isEmpty()) {
            throw new RefusedException("the copy of " + resource + " on " + victim + " is in use:\n  "
                    + String.join("\n  ", discarded.users())
                    + "\nback up what you need from it, stop these users, and run the command again");
        }
        var steps = new ArrayList<Step>();
        var notes = new ArrayList<String>();
        discarded.logicalVolumes().forEach(volume -> steps.add(new Step(victim, Action.DEACTIVATE, volume)));
        if (!steps.isEmpty()) {
            notes.add("The logical volumes stay inactive until a guest starts, or you activate them.");
        }
        steps.add(new Step(victim, Action.SECONDARY, resource));
        steps.add(new Step(victim, Action.DISCONNECT, resource));
        if (!kept.copy().isStandAlone()) {
            // A waiting connection may still have the discard flag of an attempt in the other direction.
            steps.add(new Step(survivor, Action.DISCONNECT, resource));
        }
        steps.add(new Step(victim, Action.DISCARD, resource));
        steps.add(new Step(survivor, Action.CONNECT, resource));
        if (discarded.copy().isPrimary()) {
            if (!kept.copy().isPrimary() || (kept.twoPrimaries() && discarded.twoPrimaries())) {
                steps.add(new Step(victim, Action.PRIMARY, resource));
            } else {
                notes.add("Node " + victim + " stays secondary, because the resource does not allow two primaries.");
            }
        }
        var generations = Stream.of(kept, discarded)
                .flatMap(node -> node.copy().volumes().stream())
                .map(Copy.Volume::generation)
                .toList();
        return new Plan(resource, survivor, victim, steps, generations, notes);
    }

    private static void requireSplitBrain(String resource, SortedMap<String, Copy> copies) throws RefusedException {
        if (copies.values().stream().anyMatch(copy -> copy.connections().size() > 1)) {
            throw new RefusedException(
                    "DRBD resource " + resource + " has more than two nodes; resolve it manually with drbdadm");
        }
        var diagnosis = Diagnosis.of(resource, copies);
        if (diagnosis.state() != Diagnosis.State.SPLIT_BRAIN) {
            throw new RefusedException("found no split brain in " + resource + "; its state is "
                    + diagnosis.state().label()
                    + (diagnosis.problem().isEmpty() ? "" : "\n" + diagnosis.problem() + "; " + diagnosis.remedy()));
        }
    }

    /** Returns the consequence and the numbered steps. */
    public List<String> describe() {
        var lines = new ArrayList<String>();
        lines.add("Keeping the data of " + resource + " on " + survivor + ". All changes on " + victim
                + " since the split brain will be lost.");
        for (int i = 0; i < steps.size(); i++) {
            lines.add("  " + (i + 1) + ". " + steps.get(i));
        }
        lines.addAll(notes);
        return lines;
    }

    /**
     * Returns how to continue after the given number of steps succeeded, and the resolution then failed.
     *
     * @param connected whether the nodes have connected, so that only the promotion remains
     */
    public List<String> recovery(int completed, boolean connected) {
        if (connected) {
            return List.of("The split brain is resolved, and the changes on " + victim
                    + " are discarded. Remove the cause, and run 'drbdadm primary " + resource + "' there.");
        }
        var done = steps.subList(0, completed).stream().map(Step::action).toList();
        var lines = new ArrayList<String>();
        if (done.contains(Action.DISCARD)) {
            lines.add("Node " + victim + " discards its changes as soon as the nodes connect. To prevent that, run"
                    + " 'drbdadm disconnect " + resource + "' there.");
        } else if (steps.get(completed).action() != Action.DISCARD) {
            lines.add("No data was discarded.");
        }
        lines.add("Remove the cause. While 'quorate drbd status' shows a split brain, run 'quorate drbd resolve "
                + resource + " --keep " + survivor + "' again.");
        if (steps.getLast().action() == Action.PRIMARY) {
            lines.add("Node " + victim + " was primary. If it is secondary when the nodes are connected, run"
                    + " 'drbdadm primary " + resource + "' there.");
        }
        return lines;
    }
}
