package org.quorate.storage.replication;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.ReplicationConfig;

/**
 * Why this node does not run a job.
 *
 * @param needsAttention false if Proxmox VE runs the job
 */
record Obstacle(String message, boolean needsAttention) {
    private static final Path PROXMOX_REPLICATION = Path.of("/usr/share/perl5/PVE/Replication.pm");

    /** Finds the jobs that belong to Proxmox VE, which must be left alone entirely. */
    static Optional<Obstacle> foreign(Site site, GuestType type, long guest) {
        var view = site.view();
        var storages = view.storages();
        var settings = view.guests()
                .find(type, site.self(), guest)
                .map(file -> file.config().current().asText())
                .orElse(Map.of());
        try {
            return GuestDisk.all(type, settings).stream()
                    .filter(disk -> disk.flag("replicate", true))
                    .flatMap(disk -> disk.volumeId().flatMap(id -> storages.find(id.storage())).stream())
                    .filter(storage -> storage.type().equals("zfspool"))
                    .findFirst()
                    .map(storage -> new Obstacle(
                            "storage " + storage.id() + " is ZFS, which only Proxmox VE's pvesr replicates",
                            !Files.exists(PROXMOX_REPLICATION)));
        } catch (FormatException e) {
            return Optional.of(new Obstacle("the guest's configuration is invalid: " + e.getMessage(), true));
        }
    }

    /** Checks a job that is not being removed. */
    static Optional<Obstacle> of(Site site, ReplicationConfig config, ReplicationConfig.Job job, GuestType type) {
        return problem(site, config, job, type).map(message -> new Obstacle(message, true));
    }

    private static Optional<String> problem(
            Site site, ReplicationConfig config, ReplicationConfig.Job job, GuestType type) {
        if (type != GuestType.QEMU) {
            return Optional.of("containers are not replicated; use shared storage, and delete the job");
        }
        if (job.target().equals(site.self())) {
            return Optional.of("the guest is on the job's target, and the job has no other source; create it again");
        }
        var first = config.find(job.guest(), job.target()).orElse(job).id();
        if (!first.equals(job.id())) {
            return Optional.of("job " + first + " has the same guest and target; delete one with --keep");
        }
        return job.section().properties().entrySet().stream()
                .filter(value ->
                        List.of("schedule", "rate", "disable", "remove_job").contains(value.getKey()))
                .flatMap(value -> ReplicationConfig.KEYS.problem(value.getKey(), value.getValue()).stream())
                .findFirst();
    }
}
