package org.quorate.guest.migration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.guest.GuestActivity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.inventory.ClusterNode;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.VolumeId;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.support.LocalFiles;

/** Checks on the source whether a guest can be migrated, and lists what must be copied. Changes nothing. */
final class Plan {
    /**
     * A volume to copy.
     *
     * @param storage its storage on the target
     * @param disk the first setting that names it
     * @param mirrored whether the running guest can write to it
     * @param fixed whether a snapshot or a pending change names it, so that its ID cannot change
     * @param replicated whether the source keeps the original
     */
    record Copy(Volume volume, String storage, GuestDisk disk, boolean mirrored, boolean fixed, boolean replicated) {}

    private final Services services;
    private final Request request;
    private final Map<String, Copy> copies = new LinkedHashMap<>();
    private final Set<String> shared = new TreeSet<>();
    private final Set<String> elsewhere = new TreeSet<>();
    private final Map<String, String> regenerated = new TreeMap<>();
    private final boolean live;
    private final boolean run;

    /** Checks the nodes, the lock and the mode. Does not touch the storage. */
    Plan(Services services, Request request) throws GuestException, InterruptedException {
        this.services = services;
        this.request = request;
        checkNodes(services, request);
        var lock = configuration().current().text("lock");
        if (lock.isPresent()) {
            throw refusal(Kind.CONFLICT, "it is locked (" + lock.get() + "); wait for that operation, or unlock it");
        }
        var state = services.guests()
                .activity(request.type().id(), request.guest())
                .map(GuestActivity::state)
                .filter(_ -> !request.stop());
        live = state.isPresent() && request.type() == GuestType.QEMU;
        run = state.equals(Optional.of("running")) || state.isPresent() && !live;
        if (live && !request.online()) {
            throw refusal(Kind.CONFLICT, "it is running; use --online, or shut it down first");
        }
        if (live && !run && !state.get().equals("paused")) {
            throw refusal(Kind.CONFLICT, "its state is " + state.get() + "; resume or stop it first");
        }
        if (run && !live && !request.restart()) {
            throw refusal(Kind.CONFLICT, "a container cannot move while it runs; use --restart, or shut it down first");
        }
    }

    /** Checks that this node has the guest and quorum, and that the target is another member. */
    static void checkNodes(Services services, Request request) throws GuestException {
        if (!services.tree().has(request.type().path(services.self(), request.guest()))) {
            var remedy = services.nodes().nodes().stream()
                    .map(ClusterNode::name)
                    .filter(node -> services.tree().has(request.type().path(node, request.guest())))
                    .findFirst()
                    .map(node -> "repeat the request on node " + node)
                    .orElse("check the ID");
            throw new GuestException(
                    Kind.NOT_FOUND, request.label() + " does not exist on node " + services.self() + "; " + remedy);
        }
        var target = services.nodes().find(request.target());
        if (target.isEmpty()) {
            throw refusal(request, Kind.INVALID, "the cluster has no such node; see 'pvecm nodes'");
        }
        if (request.target().equals(services.self())) {
            throw refusal(request, Kind.INVALID, "it is already on that node");
        }
        if (!services.tree().status().quorate()) {
            throw refusal(request, Kind.CONFLICT, "no quorum; run 'pvecm explain' to see why");
        }
        if (!target.get().online()) {
            throw refusal(request, Kind.CONFLICT, "that node is offline; start it, or choose another");
        }
    }

    boolean live() {
        return live;
    }

    /** Returns whether the guest runs before and after the migration. */
    boolean run() {
        return run;
    }

    List<Copy> copies() {
        return List.copyOf(copies.values());
    }

    /** Returns the new ID of a cloud-init volume that is not copied, but created by the next start. */
    Map<String, String> regenerated() {
        return Map.copyOf(regenerated);
    }

    /** Returns the IDs that a renamed copy must not get. */
    List<String> takenIds() {
        return Stream.concat(copies.values().stream().map(copy -> copy.volume().id()), elsewhere.stream())
                .toList();
    }

    /** Returns the volumes and host paths that the target must already have. */
    List<String> shared() {
        return List.copyOf(shared);
    }

    /** Examines every volume of the current settings, the pending changes and the snapshots. */
    void findVolumes(Consumer<String> log)
            throws GuestException, StorageException, FormatException, InterruptedException {
        var config = configuration();
        var current = GuestDisk.all(request.type(), config.current().values());
        var fixed = new ArrayList<GuestDisk>();
        for (var disk : GuestDisk.all(request.type(), config.pending())) {
            if (!isElsewhere(disk, log)) {
                fixed.add(disk);
            }
        }
        for (var snapshot : config.snapshots().values()) {
            fixed.addAll(GuestDisk.all(request.type(), snapshot.values()));
        }
        var fixedIds = fixed.stream().map(GuestDisk::volume).toList();
        boolean hasJob = services.view()
                .replication()
                .find(request.guest(), request.target())
                .isPresent();
        for (var disk : current) {
            if (disk.isCloudInit()) {
                addCloudInit(disk);
                continue;
            }
            // The final state of a TPM travels with the memory.
            boolean writable =
                    live && !disk.isUnused() && !disk.key().matches("vmstate|tpmstate0") && !disk.flag("ro", false);
            if (!disk.isUnused() || !isElsewhere(disk, log)) {
                add(disk, writable, fixedIds.contains(disk.volume()), hasJob);
            }
        }
        for (var disk : fixed) {
            if (!disk.isCdrom()
                    && disk.volumeId().isPresent()
                    && disk.requestedBytes().isEmpty()) {
                add(disk, false, true, hasJob);
            }
        }
        var names = Stream.concat(current.stream(), fixed.stream())
                .map(GuestDisk::volume)
                .distinct()
                .toList();
        for (var copy : copies.values()) {
            requireNoOtherUser(copy, names);
        }
        if (live) {
            requireProcessMatches(current);
        }
    }

    /** After a recovery from a replica, a volume that was not attached can exist only on the failed node. Nothing needs to be copied. */
    private boolean isElsewhere(GuestDisk disk, Consumer<String> log) throws StorageException, InterruptedException {
        boolean missing = disk.volumeId().isPresent()
                && !disk.isCdrom()
                && disk.requestedBytes().isEmpty()
                && services.volumes().find(disk.volume()).isEmpty();
        if (missing) {
            elsewhere.add(disk.volume());
            log.accept(disk.key() + ": " + disk.volume() + " does not exist on this node, and is not copied");
        }
        return missing;
    }

    /** The originals are deleted or become replicas, so no guest may depend on them under any name. */
    private void requireNoOtherUser(Copy copy, List<String> names)
            throws GuestException, StorageException, InterruptedException {
        var id = copy.disk().volume();
        var others = names.stream().filter(name -> !name.equals(id)).toList();
        var user = services.volumes().findUser(id, request.guest(), others);
        if (user.isPresent()) {
            throw refusal(copy.disk(), "is also used by " + user.get() + "; remove that reference first");
        }
    }

    /** The target opens the disks of the configuration, but the memory belongs to the disks of the process. */
    private void requireProcessMatches(List<GuestDisk> current)
            throws GuestException, StorageException, InterruptedException {
        var found = services.live(request.type()).disks(request.guest());
        if (found.isEmpty()) {
            return;
        }
        var open = new TreeMap<>(found.get());
        var remedy = "; undo the edit of the configuration, or stop and start the guest";
        for (var disk : current) {
            if (disk.isEmpty() || disk.isUnused() || disk.key().equals("vmstate")) {
                continue;
            }
            var used = open.remove(disk.key());
            var volume = services.volumes().find(disk.volume());
            if (used == null
                    || volume.isEmpty()
                    || !LocalFiles.isSame(used, volume.get().path())) {
                throw refusal(
                        disk,
                        "is not what the running guest uses, which is " + Objects.toString(used, "nothing") + remedy);
            }
        }
        if (!open.isEmpty()) {
            throw refusal(
                    Kind.CONFLICT,
                    "the running guest uses " + open.firstEntry().getValue() + " as " + open.firstKey()
                            + ", which its configuration lacks" + remedy);
        }
    }

    private void add(GuestDisk disk, boolean writable, boolean fixed, boolean hasJob)
            throws GuestException, StorageException, InterruptedException {
        if (disk.isEmpty() || copies.containsKey(disk.volume()) && !writable) {
            return;
        }
        if (disk.flag("shared", false)) {
            shared.add(disk.volume());
            return;
        }
        var id = disk.volumeId()
                .orElseThrow(() ->
                        refusal(disk, "belongs to this machine; remove it, or set shared=1 if all nodes have it"));
        var volume = services.volumes()
                .find(disk.volume())
                .orElseThrow(() -> refusal(disk, "does not exist; remove it from the configuration"));
        if (volume.shared()) {
            shared.add(disk.volume());
            return;
        }
        var storage = request.targetStorage(id.storage());
        checkLocal(disk, id, volume);
        checkStorage(disk, storage);
        if (fixed && !storage.equals(id.storage())) {
            throw refusal(disk, "is part of a snapshot or a pending change, and cannot change its storage");
        }
        if (writable && fixed) {
            throw refusal(disk, "is part of a snapshot or a pending change; migrate the guest while it is stopped");
        }
        if (writable && !request.withLocalDisks()) {
            throw refusal(disk, "is on local storage; use --with-local-disks to copy it");
        }
        boolean replicated = hasJob && disk.flag("replicate", true) && storage.equals(id.storage());
        copies.put(disk.volume(), new Copy(volume, storage, disk, writable, fixed, replicated));
    }

    /** Copies a local volume, because a running guest may have mounted it, and because it may hold an instance ID of Proxmox VE. */
    private void addCloudInit(GuestDisk disk) throws GuestException, StorageException, InterruptedException {
        var id = disk.volumeId().orElseThrow();
        var volume = services.volumes().find(disk.volume());
        if (volume.filter(Volume::shared).isPresent()) {
            shared.add(disk.volume());
            return;
        }
        if (!id.owner().equals(Optional.of(request.guest()))) {
            throw refusal(disk, "does not belong to this guest; set the drive to STORAGE:cloudinit");
        }
        var storage = request.targetStorage(id.storage());
        checkStorage(disk, storage);
        if (volume.isPresent()) {
            copies.put(disk.volume(), new Copy(volume.get(), storage, disk, false, false, false));
        } else if (!storage.equals(id.storage())) {
            regenerated.put(
                    disk.volume(),
                    Allocator.cloudInitId(services, storage, request.guest(), "raw")
                            .toString());
        }
    }

    private void checkLocal(GuestDisk disk, VolumeId id, Volume volume)
            throws GuestException, StorageException, InterruptedException {
        if (disk.isCdrom()) {
            throw refusal(disk, "is a CD image on local storage; eject it first");
        }
        if (!volume.owner().equals(OptionalLong.of(request.guest()))) {
            throw refusal(disk, "is on local storage and does not belong to this guest; detach it first");
        }
        if (id.name().matches("(.*/)?base(vol)?-.*/.*")) {
            throw refusal(disk, "is a linked clone on local storage, which cannot be copied");
        }
        if (Allocator.isBase(id)) {
            for (var other : services.volumes().list(id.storage())) {
                if (other.id().startsWith(id + "/")) {
                    throw refusal(disk, "is the base image of the linked clone " + other.id() + "; delete that first");
                }
            }
        }
    }

    private void checkStorage(GuestDisk disk, String storage) throws GuestException {
        var content = request.type() == GuestType.QEMU ? "images" : "rootdir";
        var found = services.view().storages().find(storage).filter(definition -> definition.isOn(request.target()));
        if (found.isEmpty()) {
            throw refusal(
                    disk,
                    "needs storage " + storage
                            + ", which the target lacks; name one of its storages with --targetstorage");
        }
        if (found.get().type().equals("rbd") && !disk.volume().startsWith(storage + ":")) {
            throw refusal(
                    disk,
                    "cannot be copied to the RBD storage " + storage + " by a migration; move the disk there first");
        }
        if (!found.get().content().contains(content)) {
            throw refusal(
                    disk, "needs content " + content + " on storage " + storage + "; add it, or use --targetstorage");
        }
    }

    private GuestConfig configuration() throws GuestException {
        return services.view()
                .guests()
                .find(request.type(), services.self(), request.guest())
                .orElseThrow(() -> refusal(Kind.CONFLICT, "its configuration has left node " + services.self()))
                .config();
    }

    private GuestException refusal(GuestDisk disk, String problem) {
        return refusal(Kind.CONFLICT, disk.key() + " (" + disk.volume() + ") " + problem);
    }

    private GuestException refusal(Kind kind, String problem) {
        return refusal(request, kind, problem);
    }

    static GuestException refusal(Request request, Kind kind, String problem) {
        return new GuestException(
                kind, "cannot migrate " + request.label() + " to " + request.target() + ": " + problem);
    }
}
