package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.archive.ArchiveReader;
import org.quorate.guest.archive.ReserveStreams;
import org.quorate.guest.archive.Transfer;
import org.quorate.guest.archive.VolumeStreams;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.VolumeId;
import org.quorate.storage.StorageException;

/** Performs one request to create or replace a guest from the archive of a {@link Backup}. The constructor checks the request. */
final class Restoration {
    /** The guest that receives the archive. */
    interface Target {
        Privileges privileges();

        NewVolumes volumes();

        /** Refuses a guest that cannot receive it now. */
        void check() throws GuestException, InterruptedException;

        /** Refuses a caller who may not remove what the restore would overwrite. */
        default void authorizeOverwrite(Blueprint blueprint) throws GuestException, InterruptedException {}

        /** Starts the task, and returns its UPID. */
        String submit(GuestTasks tasks, NewGuest.Builder builder) throws GuestException, InterruptedException;
    }

    private record UnusedId(GuestId guest, NewGuest claim, NewGuest.Completion completion) implements Target {
        @Override
        public Privileges privileges() {
            return claim.privileges();
        }

        @Override
        public NewVolumes volumes() {
            return claim.volumes();
        }

        @Override
        public void check() throws GuestException, InterruptedException {
            try {
                claim.check();
            } catch (GuestException e) {
                var message = String.valueOf(e.getMessage());
                throw message.startsWith(guest + " already exists")
                        ? new GuestException(e.kind(), message + ", or overwrite it with --force 1", e)
                        : e;
            }
        }

        @Override
        public String submit(GuestTasks tasks, NewGuest.Builder builder) throws GuestException, InterruptedException {
            return claim.submit(tasks, "restore", guest, builder, completion);
        }
    }

    private final GuestHost host;
    private final VolumeStreams streams;
    private final GuestId guest;
    private final Target target;
    private final String name;
    private final Path file;
    private final Optional<String> storage;
    private final long bytesPerSecond;
    private final Blueprint blueprint;
    private final List<String> notes = new ArrayList<>();

    Restoration(
            GuestHost host,
            Memberships memberships,
            VolumeStreams streams,
            Journal journal,
            Caller caller,
            GuestId guest,
            Map<String, String> request)
            throws GuestException, InterruptedException {
        this.host = host;
        this.streams = streams;
        this.guest = guest;
        var parameters = new Parameters(guest, request);
        var existing = parameters.flag("force", false) ? host.files().find(guest.id()) : Optional.<GuestFile>empty();
        if (existing.isPresent()) {
            target = new Replacement(host, memberships, journal, caller, guest, parameters);
        } else {
            var claim = new NewGuest(host, memberships, caller, guest, parameters);
            target = new UnusedId(guest, claim, claim.startIfRequested(parameters));
        }
        name = parameters.text(guest.isVm() ? "archive" : "ostemplate").orElse("");
        storage = parameters.storage();
        bytesPerSecond = parameters.bandwidth("restore", caller, host.files());
        boolean unique = parameters.flag("unique", false);
        parameters.flag("restore", true);
        file = ArchiveAccess.locate(host, caller, guest, name);
        target.check();
        try (var archive = new ArchiveReader(file)) {
            blueprint = read(archive);
            var settings = Settings.of(host, guest);
            blueprint.renewIdentity(settings, unique);
            var previous = existing.map(GuestFile::settings).orElse(Map.of()).entrySet();
            if (!unique
                    && blueprint.settings().entrySet().stream()
                            .anyMatch(setting -> Settings.isNetwork(setting.getKey()) && !previous.contains(setting))) {
                notes.add(
                        "keeping the MAC addresses; do not run this guest alongside the original, or restore with --unique 1");
            }
            override(settings.normalize(parameters.rest()));
            for (var disk : blueprint.disks()) {
                plan(disk, archive);
            }
        } catch (IOException e) {
            throw guest.error(Kind.INVALID, "cannot restore the archive " + name + ": " + e.getMessage());
        }
        authorize();
        target.authorizeOverwrite(blueprint);
    }

    /** Returns whether the parameters of a creation ask for a restore. */
    static boolean isRequested(GuestId guest, Map<String, String> request) throws GuestException {
        return guest.isVm() ? request.containsKey("archive") : new Parameters(guest, request).flag("restore", false);
    }

    private Blueprint read(ArchiveReader archive) throws GuestException, IOException {
        if (!archive.has(Backup.configEntry(guest))) {
            throw new IOException(
                    guest.isVm() ? "it holds no VM; use 'pct restore'" : "it holds no container; use 'qmrestore'");
        }
        var config = archive.bytes(Backup.configEntry(guest));
        new GuestFile(guest, host.files().node(), config).requireValid();
        var layout =
                Optional.of(new String(archive.bytes(Backup.LAYOUT), UTF_8)).filter(text -> !text.isEmpty());
        return new Blueprint(guest, config, archive.bytes(Backup.FIREWALL), layout);
    }

    private void override(Map<String, String> values) throws GuestException, InterruptedException {
        var before = blueprint.settings();
        for (var value : values.entrySet()) {
            var key = value.getKey();
            if (GuestDisk.isDisk(guest.type(), key)
                    || (key.equals("unprivileged") && !value.getValue().equals(before.getOrDefault(key, "0")))) {
                throw guest.error(
                        Kind.INVALID,
                        key + " comes from the archive; omit it, and choose the place of the volumes with storage");
            }
        }
        CloudInit.hashPassword(values, before);
        blueprint.set(values);
        var problems = new TreeMap<>(host.runtime(guest.type()).check(blueprint.spec()));
        problems.keySet().retainAll(values.keySet());
        Settings.refuse(guest, Kind.INVALID, problems);
    }

    /** Ensures that the new guest refers to no disk of the original, which may still be in use. */
    private void plan(GuestDisk disk, ArchiveReader archive) throws GuestException, InterruptedException {
        boolean saved = archive.has(VolumeStreams.entry(disk.key(), false))
                || archive.has(VolumeStreams.entry(disk.key(), true));
        if (disk.isCloudInit() || (Disks.hasData(disk) && saved)) {
            target.privileges().requireSpace(storageOf(disk));
            target.volumes().requireStorage(disk, storageOf(disk));
        } else if (guest.isVm() && disk.isCdrom()) {
            if (!isUsable(disk)) {
                notes.add(disk.key() + ": ejected " + disk.volume() + ", which is not available");
                blueprint.set(disk.withVolume("none").withOption("size", ""));
            }
        } else if (guest.isVm() || !disk.isHostPath() || disk.volume().startsWith("/dev/")) {
            notes.add(disk.key() + ": removed, because the archive does not contain " + disk.volume());
            blueprint.remove(disk);
        }
    }

    private boolean isUsable(GuestDisk medium) throws InterruptedException {
        try {
            target.privileges().requireVolume(medium, false);
            return host.volumes().find(medium.volume()).isPresent();
        } catch (GuestException | StorageException _) {
            return false;
        }
    }

    private void authorize() throws GuestException {
        var settings = new TreeMap<>(blueprint.settings());
        settings.remove("meta");
        if (!guest.isVm()) {
            settings.putIfAbsent("unprivileged", "0");
        }
        target.privileges().requireCreation(settings);
        if (!blueprint.spec().raw().isEmpty()) {
            target.privileges().requireRoot("restore a container with raw LXC keys");
        }
    }

    private String storageOf(GuestDisk disk) {
        return storage.orElseGet(() -> disk.volumeId().orElseThrow().storage());
    }

    String submit(GuestTasks tasks) throws GuestException, InterruptedException {
        return target.submit(tasks, this::extract);
    }

    private Blueprint extract(Consumer<String> log) throws GuestException, InterruptedException {
        notes.forEach(log);
        new GuestClaims(host, guest).readArchive(name, log);
        try (var archive = new ArchiveReader(file)) {
            for (var disk : blueprint.disks()) {
                if (disk.isCloudInit()) {
                    blueprint.set(target.volumes().addCloudInit(disk, storageOf(disk), log));
                } else if (Disks.hasData(disk)) {
                    boolean directory = archive.has(VolumeStreams.entry(disk.key(), true));
                    long bytes =
                            directory ? 0 : disk.size().orElseThrow(() -> new IOException(disk.key() + " has no size"));
                    var format = target.volumes()
                            .formatOn(
                                    storageOf(disk),
                                    disk.volumeId().flatMap(VolumeId::format).orElse("raw"));
                    var volume = target.volumes().add(disk, storageOf(disk), format, bytes, log);
                    var space = host.volumes().spaceGuard(volume.id());
                    archive.read(
                            VolumeStreams.entry(disk.key(), directory),
                            in -> streams.load(
                                    ReserveStreams.into(space, in), volume, new Transfer(bytesPerSecond, log)));
                    log.accept(disk.key() + ": restored and verified");
                    blueprint.set(NewVolumes.attach(disk.withOption("shared", ""), volume));
                }
            }
            return blueprint;
        } catch (IOException e) {
            throw guest.failure("cannot restore " + name, e);
        } catch (StorageException e) {
            throw guest.error(Kind.FAILED, e);
        }
    }
}
