package org.quorate.guest.service;

import java.util.Map;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.storage.StorageException;

/** Performs one request to convert a guest to a template. The flag is written first, and a repetition renames the remaining volumes. */
record TemplateConversion(GuestHost host, Memberships memberships, GuestId guest) {
    String submit(GuestTasks tasks, Caller caller) throws GuestException, InterruptedException {
        Privileges.require(caller, guest.aclPath(), "VM.Allocate");
        check(StoppedGuest.check(host, guest, "template"));
        return tasks.run(guest.taskType("template"), guest, caller, this::perform);
    }

    private void check(GuestFile file) throws GuestException {
        if (!file.config().snapshots().isEmpty()) {
            throw guest.error(
                    Kind.CONFLICT, "a template cannot have snapshots; clone the guest, and convert the clone");
        }
        if (memberships.haEntry(guest).isPresent()) {
            throw guest.error(
                    Kind.CONFLICT, "a template cannot start; run 'ha-manager remove " + guest.haId() + "' first");
        }
        var jobs = memberships.replicationJobs(guest);
        if (!jobs.isEmpty()) {
            throw guest.error(
                    Kind.CONFLICT,
                    "replicated volumes cannot be renamed; run 'pvesr delete " + jobs.getFirst() + "' first");
        }
    }

    private void perform(Consumer<String> log) throws GuestException, InterruptedException {
        try (var stopped = StoppedGuest.reserve(host, guest, "template", log)) {
            check(stopped.file());
            var reserved = stopped.reserved();
            var file = reserved.applyPending(stopped.file(), log);
            var disks = Disks.attached(guest, file.settings());
            disks.removeIf(disk -> !Disks.hasData(disk) || !Disks.isOwned(guest, disk));
            for (var disk : disks) {
                var others = Disks.live(file.config()).stream()
                        .filter(other -> !other.key().equals(disk.key()))
                        .toList();
                var user = Disks.user(host, guest, disk.volume(), others);
                if (user.isPresent()) {
                    throw guest.error(
                            Kind.CONFLICT,
                            user.get() + " also uses " + disk.volume() + "; detach the volume there first");
                }
            }
            reserved.cleanUp(log);
            reserved.update(Map.of("template", "1"));
            for (var disk : disks) {
                try {
                    var base = host.volumes().makeTemplate(disk.volume()).id();
                    reserved.update(Map.of(disk.key(), disk.withVolume(base).format()));
                    log.accept(disk.key() + ": " + base);
                } catch (StorageException | GuestException e) {
                    throw guest.error(
                            Kind.FAILED,
                            disk.key() + ": " + e.getMessage() + "; then repeat " + guest.command("template"));
                }
            }
            host.record(guest, "configured", Severity.INFO, guest + " was converted to a template");
        }
    }
}
