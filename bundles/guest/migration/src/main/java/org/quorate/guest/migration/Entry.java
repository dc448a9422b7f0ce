package org.quorate.guest.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.guest.migration.core.Phase;
import org.quorate.pve.formats.GuestType;

/**
 * What a node must remember to finish or roll back its part in a migration.
 *
 * @param volumes the source's originals, which it deletes after the commit; or the target's copies, which it deletes after a failure
 * @param replicas the volumes that the source retains, or that the target has set aside
 * @param restore the source's settings before it wrote the new volume IDs
 * @param proof identifies the commit. On the source it is the version of the configuration before the rename; on the target, the node ID of
 *     the source.
 * @param problem why the migration is unfinished; empty unless an attempt to finish it has failed
 */
record Entry(
        Subject subject,
        Phase phase,
        List<String> volumes,
        List<String> replicas,
        Map<String, String> restore,
        long proof,
        String problem) {

    /**
     * The constant part.
     *
     * @param token identifies the migration on both nodes
     * @param peer the other node
     * @param live whether the guest's process is transferred
     * @param run whether the guest runs afterwards
     */
    record Subject(String token, GuestType type, long guest, String peer, boolean live, boolean run) {
        String label() {
            return (type == GuestType.QEMU ? "VM " : "CT ") + guest;
        }
    }

    Entry(Subject subject, Phase phase) {
        this(subject, phase, List.of(), List.of(), Map.of(), 0, "");
    }

    Entry in(Phase next) {
        return new Entry(subject, next, volumes, replicas, restore, proof, "");
    }

    Entry withVolume(String volume) {
        return new Entry(subject, phase, plus(volumes, volume), replicas, restore, proof, problem);
    }

    Entry withoutVolumes(List<String> removed) {
        var rest = volumes.stream().filter(volume -> !removed.contains(volume)).toList();
        return new Entry(subject, phase, rest, replicas, restore, proof, problem);
    }

    Entry withReplica(String volume) {
        return new Entry(subject, phase, volumes, plus(replicas, volume), restore, proof, problem);
    }

    Entry withRestore(Map<String, String> settings) {
        return new Entry(subject, phase, volumes, replicas, Map.copyOf(settings), proof, problem);
    }

    Entry withProof(long current) {
        return new Entry(subject, phase, volumes, replicas, restore, current, problem);
    }

    Entry withProblem(String text) {
        return new Entry(subject, phase, volumes, replicas, restore, proof, text);
    }

    /** Returns whether this entry can still change the guest or its volumes, so that another migration of the guest must wait. */
    boolean blocks() {
        return phase == Phase.MOVED ? !volumes.isEmpty() : phase != Phase.ADOPTED;
    }

    private static List<String> plus(List<String> list, String element) {
        var longer = new ArrayList<>(list);
        longer.add(element);
        return List.copyOf(longer);
    }
}
