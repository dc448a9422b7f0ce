package org.quorate.guest.service;

import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.access.Caller;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.tasks.Cancellation;

/**
 * Replaces a stopped guest with a restored one. The guest stays as it is until the new disks are complete, which it lists as unused meanwhile.
 * One write of the configuration then exchanges the old and the new ones, and {@link Cleanup} deletes those that have lost.
 */
final class Replacement implements Restoration.Target {
    private static final String LOCK = "create";
    private static final String NEW = "new";
    private static final String OLD = "old";
    private static final String FIREWALL = "firewall";
    private static final String LAYOUT = "layout";
    private static final String SWITCHED = "switched";

    private final GuestHost host;
    private final Memberships memberships;
    private final Journal journal;
    private final GuestId guest;
    private final Privileges privileges;
    private final NewVolumes volumes;
    private final boolean start;
    private Journal.@Nullable Entry entry;

    /** Consumes the parameters {@code pool} and {@code start}, and checks that the caller may overwrite the guest. */
    Replacement(
            GuestHost host,
            Memberships memberships,
            Journal journal,
            Caller caller,
            GuestId guest,
            Parameters parameters)
            throws GuestException {
        this.host = host;
        this.memberships = memberships;
        this.journal = journal;
        this.guest = guest;
        Privileges.require(caller, guest.aclPath(), "VM.Allocate", "VM.Backup");
        privileges = new Privileges(caller, guest, Optional.empty(), host.files());
        if (parameters.text("pool").isPresent()) {
            throw parameters.invalid("a guest that is overwritten stays in its pool; omit pool");
        }
        start = parameters.flag("start", false);
        if (start) {
            privileges.require("VM.PowerMgmt");
        }
        volumes = new NewVolumes(host, guest, this::noteVolume);
    }

    @Override
    public Privileges privileges() {
        return privileges;
    }

    @Override
    public NewVolumes volumes() {
        return volumes;
    }

    /** Accepts an invalid configuration and missing disks, which are reasons for a restore. */
    @Override
    public void check() throws GuestException, InterruptedException {
        var file = host.files().committed(guest);
        if (file.isSet("protection")) {
            throw guest.error(
                    Kind.CONFLICT,
                    "protection forbids overwriting it; run " + guest.command("set", "--protection 0") + " first");
        }
        file.requireUnlocked();
        if (file.isSet("template")) {
            throw guest.error(Kind.CONFLICT, "a template cannot be overwritten; restore to another ID");
        }
        if (memberships.isHaManaged(guest) && (start || !memberships.isStoppedByHa(guest))) {
            throw guest.error(
                    Kind.CONFLICT,
                    start
                            ? "only HA may start it; omit start"
                            : "HA could start it during the restore; run 'ha-manager set " + guest.haId()
                                    + " --state stopped' first");
        }
        if (host.activity(guest).isPresent()) {
            throw new GuestException(Kind.CONFLICT, guest + " is running; run " + guest.command("shutdown") + " first");
        }
    }

    /** A value that the caller could not delete with {@code set} cannot be removed by a restore either. */
    @Override
    public void authorizeOverwrite(Blueprint blueprint) throws GuestException, InterruptedException {
        var file = host.files().committed(guest);
        var restored = blueprint.settings();
        for (var settings : List.of(file.settings(), file.config().next().asText())) {
            for (var setting : settings.entrySet()) {
                var key = setting.getKey();
                var value = restored.getOrDefault(key, "");
                if (!key.equals("meta") && !value.equals(setting.getValue())) {
                    privileges.requireChange(key, List.of(setting.getValue(), value), file.isSet("unprivileged"));
                }
            }
        }
        if (!file.config().current().lxc().isEmpty()) {
            privileges.requireRoot("overwrite a container with raw LXC keys");
        }
        if (!Arrays.equals(host.files().bytes(guest.firewallPath()), blueprint.firewall())) {
            privileges.require("VM.Config.Network");
        }
    }

    @Override
    public String submit(GuestTasks tasks, NewGuest.Builder builder) throws GuestException {
        return tasks.run(guest.taskType("restore"), guest, privileges.caller(), log -> {
            try (var record = journal.begin(guest, GuestHost.BUSY_TIMEOUT, log);
                    var reserved = host.reserve(guest, "restore", GuestHost.BUSY_TIMEOUT)) {
                entry = record;
                check();
                var cleanup = new Cleanup(host);
                try {
                    exchange(builder.build(log), record, log);
                } catch (GuestException | InterruptedException | RuntimeException e) {
                    try {
                        cleanup.settle(record, log);
                        record.forget();
                    } catch (GuestException again) {
                        log.accept("the cleanup continues in the background: " + again.getMessage());
                    }
                    throw e;
                }
                cleanup.settle(record, log);
                record.forget();
                host.record(guest, "configured", Severity.INFO, guest + " was replaced by a restore");
                if (start) {
                    startRestored(reserved, log);
                }
            }
        });
    }

    private void startRestored(ReservedGuest reserved, Consumer<String> log)
            throws GuestException, InterruptedException {
        try {
            reserved.start(log);
        } catch (GuestException e) {
            throw new GuestException(e.kind(), guest + " was restored, but did not start: " + e.getMessage(), e);
        }
    }

    private void noteVolume(Volume volume) throws GuestException, InterruptedException {
        var record = Objects.requireNonNull(entry);
        record.append(NEW, volume.id());
        var edit = new ConfigEdit(host, host.files().committed(guest));
        edit.set(edit.freeUnusedKey(), volume.id(), false);
        edit.write(_ -> {});
    }

    /** Writes the new configuration with a lock, which stays until the firewall and the layout match it. */
    private void exchange(Blueprint blueprint, Journal.Entry record, Consumer<String> log)
            throws GuestException, InterruptedException {
        check();
        volumes.confirm();
        Cancellation.commit("it is replacing " + guest);
        var file = host.files().committed(guest);
        var restored = new HashMap<String, String>();
        blueprint.disks().forEach(disk -> restored.put(disk.key(), disk.volume()));
        var replaced = new TreeSet<String>();
        for (var disk : Disks.valid(guest.type(), file.settings())) {
            // A disk of which the archive has no version is kept.
            if (disk.isCloudInit()
                    || (record.list(NEW).contains(restored.get(disk.key())) && disk.flag("backup", true))) {
                replaced.add(disk.volume());
            }
        }
        var detached = new TreeSet<String>();
        Disks.all(file.config()).stream()
                .filter(disk -> Disks.isOwned(guest, disk) && !restored.containsValue(disk.volume()))
                .forEach(disk -> detached.add(disk.volume()));
        replaced.retainAll(detached);
        var changes = new TreeMap<>(Map.of("lock", LOCK));
        detached.forEach(volume -> changes.put("unused" + (changes.size() - 1), volume));
        blueprint.set(changes);
        forgetReplicas(restored.values(), log);
        record.put(Map.of(
                OLD, String.join("\n", replaced),
                FIREWALL, Base64.getEncoder().encodeToString(blueprint.firewall()),
                LAYOUT, blueprint.layout().orElse("")));
        host.files().write(file, blueprint.editor());
        changes.forEach((key, volume) -> {
            if (detached.contains(volume) && !replaced.contains(volume)) {
                log.accept(volume + " is not in the archive, and is kept as " + key);
            }
        });
    }

    /** HA must not take the replica of an earlier disk for that of a restored disk with the same name. */
    private void forgetReplicas(Collection<String> restored, Consumer<String> log)
            throws GuestException, InterruptedException {
        var guard = host.replicas().guard().get();
        try {
            if (guard.isEmpty()
                    || guard.get().replicas(guest.id()).stream()
                            .anyMatch(replica -> !Collections.disjoint(replica.volumes(), restored))) {
                host.files().delete(guest, ReplicaGuard.LINEAGE + "/" + guest.id());
            }
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, e);
        }
        for (var job : memberships.replicationJobs(guest)) {
            log.accept("the restored disks have no replica until job " + job + " has run; see 'pvesr schedule-now "
                    + job + "'");
        }
    }

    /** Completes a replacement whose configuration has been written, and undoes any other. */
    record Cleanup(GuestHost host) implements Journal.Settlement {
        @Override
        public void run(Journal.Entry entry, Consumer<String> log) throws GuestException, InterruptedException {
            try (var _ = host.reserve(entry.guest(), "restore", GuestHost.BUSY_TIMEOUT)) {
                settle(entry, log);
            }
        }

        /** The caller has reserved the guest. */
        void settle(Journal.Entry entry, Consumer<String> log) throws GuestException, InterruptedException {
            var guest = entry.guest();
            host.files().sync(guest);
            var file = host.files().read(guest, host.files().node()).orElse(null);
            if (file == null) {
                // A search can miss a file that is being renamed.
                var found = host.files().find(guest.id());
                var moved = found.isPresent() ? found : host.files().find(guest.id());
                if (moved.isPresent()) {
                    reportMoved(moved.get(), entry, log);
                }
                return;
            }
            if (entry.get(OLD).isPresent() && LOCK.equals(file.settings().get("lock"))) {
                complete(file, entry);
            }
            for (var volume : entry.list(entry.get(SWITCHED).isPresent() ? OLD : NEW)) {
                discard(guest, volume, log);
            }
        }

        /** Deletes nothing: the guest's new node may have given a volume's name to another disk, such as that of a repeated restore. */
        private void reportMoved(GuestFile file, Journal.Entry entry, Consumer<String> log) {
            boolean switched = entry.get(SWITCHED).isPresent();
            var volumes = entry.list(switched ? OLD : NEW);
            if (!volumes.isEmpty()) {
                var message =
                        entry.guest() + " has moved to node " + file.node() + " after an interrupted restore, which "
                                + (switched ? "had replaced " : "had not completed ") + String.join(", ", volumes)
                                + "; delete what remains of these disks, unless the guest now uses one of the names";
                log.accept("warning: " + message);
                host.record(entry.guest(), "failed", Severity.WARNING, message);
            }
        }

        private void complete(GuestFile file, Journal.Entry entry) throws GuestException, InterruptedException {
            var guest = file.guest();
            var firewall = Base64.getDecoder().decode(entry.get(FIREWALL).orElse(""));
            if (firewall.length > 0) {
                host.files().put(guest, guest.firewallPath(), firewall);
            } else {
                host.files().delete(guest, guest.firewallPath());
            }
            var layout = entry.get(LAYOUT).orElse("");
            if (!layout.isEmpty()) {
                host.runtime(guest.type())
                        .adoptLayout(new GuestSpec(guest.id(), file.settings(), List.of(), Map.of()), layout);
            }
            entry.put(Map.of(SWITCHED, "1"));
            var edit = file.edit();
            edit.remove("lock");
            host.files().write(file, edit);
        }

        /** Deletes a volume unless the guest has attached it. One that cannot be deleted stays listed as unused. */
        private void discard(GuestId guest, String volume, Consumer<String> log)
                throws GuestException, InterruptedException {
            var file = host.files().committed(guest);
            if (host.storage().get().isEmpty()) {
                throw guest.error(Kind.FAILED, "the storage service has not started");
            }
            var disks = Disks.all(file.config()).stream()
                    .filter(disk -> disk.volume().equals(volume))
                    .toList();
            try {
                if (disks.isEmpty()) {
                    host.volumes().free(volume); // The process has ended before it could list the volume.
                } else if (disks.stream().allMatch(GuestDisk::isUnused)) {
                    var edit = new ConfigEdit(host, file);
                    edit.delete(disks.getFirst().key(), true, false);
                    edit.commit(log);
                }
            } catch (GuestException | StorageException e) {
                log.accept("warning: " + e.getMessage());
            }
        }
    }
}
