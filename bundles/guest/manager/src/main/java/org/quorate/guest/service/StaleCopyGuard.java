package org.quorate.guest.service;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.guest.GuestException;
import org.quorate.ha.HighAvailability;
import org.quorate.tree.AbsentNode;

/** Keeps guests from starting from an outdated copy of the cluster file system, in which they may not have moved to another node yet. */
record StaleCopyGuard(GuestHost host, Supplier<Optional<HighAvailability>> ha) {
    /** Returns why a guest must not start automatically. HA applies the same rule to its services, and fences nodes if it can. */
    Optional<String> obstacle(GuestFile file) throws GuestException {
        var absent = host.files().tree().absentNodes();
        if (absent.stream().noneMatch(node -> node.mayBeAhead() || node.unseen()) || !couldRunElsewhere(file)) {
            return Optional.empty();
        }
        var service = ha.get();
        if (service.isPresent()) {
            return service.get().automaticStartObstacle();
        }
        return possiblyAhead()
                .map(nodes ->
                        nodes + " may have newer files and run the same guests. Start or reconnect the missing nodes");
    }

    /** Warns the operator who starts a guest by hand. */
    static void warn(GuestHost host, GuestFile file, Consumer<String> log) throws GuestException {
        var guard = new StaleCopyGuard(host, Optional::empty);
        var nodes = guard.possiblyAhead();
        if (nodes.isPresent() && guard.couldRunElsewhere(file)) {
            log.accept(
                    "WARN: " + nodes.get() + " may have newer files, in which " + file.guest()
                            + " runs on another node. Two processes can corrupt its disks; make sure that the missing nodes are off");
        }
    }

    private Optional<String> possiblyAhead() {
        return Optional.of(host.files().tree().absentNodes().stream()
                        .filter(AbsentNode::mayBeAhead)
                        .map(AbsentNode::name)
                        .collect(Collectors.joining(", ")))
                .filter(names -> !names.isEmpty());
    }

    /** Another node needs the guest's data: shared disks, a replica or a backup. A migration would show in this node's copy. */
    private boolean couldRunElsewhere(GuestFile file) throws GuestException {
        var storages = host.files().view().storages();
        var disks = Disks.live(file.config()).stream()
                .filter(disk -> !disk.isEmpty() && !disk.isCdrom() && !disk.isUnused())
                .toList();
        return disks.isEmpty()
                || storages.storages().stream()
                        .anyMatch(storage ->
                                storage.isShared() && storage.content().contains("backup"))
                || disks.stream().anyMatch(disk -> disk.volumeId().isEmpty() || Disks.isShared(disk, storages))
                || host.files().view().replication().jobs().stream()
                        .anyMatch(job -> job.guest() == file.guest().id());
    }
}
