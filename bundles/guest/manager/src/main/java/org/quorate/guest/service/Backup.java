package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.archive.ArchiveWriter;
import org.quorate.guest.archive.Transfer;
import org.quorate.guest.archive.VolumeStreams;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.storage.StorageException;
import org.quorate.support.DurableFiles;
import org.quorate.tasks.Cancellation;

/** Performs one request to write stopped guests to archives. The constructor checks the request. */
final class Backup {
    static final String FIREWALL = "firewall.fw";
    static final String LAYOUT = "layout";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu_MM_dd-HH_mm_ss");

    private final GuestHost host;
    private final VolumeStreams streams;
    private final Set<GuestId> guests = new LinkedHashSet<>();
    private final Path directory;
    private final String prefix;
    private final boolean compress;
    private final long bytesPerSecond;

    Backup(GuestHost host, VolumeStreams streams, Caller caller, Map<String, String> request)
            throws GuestException, InterruptedException {
        this.host = host;
        this.streams = streams;
        var parameters = new Parameters("vzdump", request);
        select(parameters, caller);
        var storage = parameters.storage();
        var dumpdir = parameters.text("dumpdir");
        parameters.choice("mode", "snapshot", "suspend", "stop"); // These are equivalent for a stopped guest.
        compress = !parameters
                .choice("compress", "0", "1", "gzip", "lzo", "zstd")
                .orElse("0")
                .equals("0");
        parameters.flag("remove", true); // Allows pruning, but all backups are kept.
        bytesPerSecond = parameters.bandwidth("backup", caller, host.files());
        parameters.requireNoOthers();
        if (dumpdir.isPresent()) {
            if (!caller.isRoot()) {
                throw new GuestException(Kind.DENIED, "vzdump: only root@pam may use dumpdir");
            }
            if (storage.isPresent() || !dumpdir.get().startsWith("/") || !new File(dumpdir.get()).isDirectory()) {
                throw parameters.invalid(
                        "dumpdir must be the absolute path of an existing directory, and excludes storage");
            }
            directory = Path.of(dumpdir.get());
            prefix = directory + "/";
        } else {
            var id = storage.orElse(StorageConfig.LOCAL);
            Privileges.require(caller, "/storage/" + id, "Datastore.AllocateSpace");
            try {
                directory = host.volumes().directory(id, "backup");
            } catch (StorageException e) {
                throw parameters.invalid(String.valueOf(e.getMessage()));
            }
            prefix = id + ":backup/";
        }
        for (var guest : guests) {
            StoppedGuest.check(host, guest, "vzdump");
        }
    }

    static String configEntry(GuestId guest) {
        return guest.type().id() + ".conf";
    }

    private void select(Parameters parameters, Caller caller) throws GuestException {
        var ids = parameters.list("vmid");
        boolean all = parameters.flag("all", false);
        if (all != ids.isEmpty() || !ids.stream().allMatch(id -> id.matches("[1-9][0-9]{0,8}"))) {
            throw parameters.invalid("give either vmid, as a list of guest IDs, or all=1");
        }
        for (var id : ids) {
            Privileges.require(caller, "/vms/" + id, "VM.Backup");
            guests.add(host.files()
                    .find(Long.parseLong(id))
                    .orElseThrow(() -> new GuestException(Kind.NOT_FOUND, "guest " + id + " does not exist"))
                    .guest());
        }
        if (all) {
            host.files().list(host.files().node()).stream()
                    .filter(guest -> caller.may("VM.Backup", guest.aclPath()))
                    .forEach(guests::add);
        }
    }

    String submit(GuestTasks tasks, Caller caller) throws GuestException {
        var subject =
                guests.size() == 1 ? Long.toString(guests.iterator().next().id()) : "";
        return tasks.run("vzdump", subject, caller.getName(), log -> {
            var failures = new ArrayList<String>();
            for (var guest : guests) {
                Cancellation.check();
                try (var stopped = StoppedGuest.reserve(host, guest, "vzdump", log)) {
                    save(stopped, line -> log.accept(guest + ": " + line));
                } catch (GuestException e) {
                    failures.add(String.valueOf(e.getMessage()));
                }
            }
            log.accept("backed up " + (guests.size() - failures.size()) + " of " + guests.size() + " guests");
            if (!failures.isEmpty()) {
                throw new GuestException(Kind.FAILED, String.join("; ", failures));
            }
        });
    }

    private void save(StoppedGuest stopped, Consumer<String> log) throws GuestException, InterruptedException {
        var guest = stopped.file().guest();
        var stem = "vzdump-" + guest.type().id() + "-" + guest.id() + "-";
        // The name is fixed, so the next backup replaces what a crash has left.
        var draft = directory.resolve(stem + host.files().node() + ".tmp");
        try {
            try {
                Files.deleteIfExists(draft);
                var mode = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(DurableFiles.PRIVATE));
                try (var file = Files.newByteChannel(
                                draft, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode);
                        var archive = new ArchiveWriter(Channels.newOutputStream(file), compress)) {
                    write(stopped, archive, log);
                }
                Cancellation.check();
                var name = Stream.iterate(LocalDateTime.now(ZoneId.systemDefault()), time -> time.plusSeconds(1))
                        .map(time -> stem + TIME.format(time) + ".qva")
                        .filter(candidate -> !Files.exists(directory.resolve(candidate)))
                        .findFirst()
                        .orElseThrow();
                DurableFiles.publish(draft, directory.resolve(name));
                log.accept("created " + prefix + name);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException e) {
            throw guest.failure("cannot write its backup to " + directory, e);
        }
    }

    private void write(StoppedGuest stopped, ArchiveWriter archive, Consumer<String> log)
            throws GuestException, IOException, InterruptedException {
        var guest = stopped.file().guest();
        stopped.reportOmissions(log);
        var blueprint = Blueprint.of(host, stopped.file(), guest);
        for (var disk : blueprint.disks()) {
            if (Disks.hasData(disk) && disk.flag("backup", true)) {
                var volume = stopped.reserved().activate(disk);
                log.accept(disk.key() + ": saving " + volume.id());
                archive.add(
                        VolumeStreams.entry(disk.key(), VolumeStreams.isDirectory(volume)),
                        out -> streams.save(volume, out, new Transfer(bytesPerSecond, log)));
                blueprint.set(disk.withSize(volume.bytes()));
            } else if (disk.key().equals("rootfs")) {
                throw guest.error(
                        Kind.CONFLICT,
                        "rootfs is not a volume that can be backed up; copy " + disk.volume() + " yourself");
            } else if (!disk.isCdrom()) {
                log.accept(disk.key() + ": omitting " + disk.volume()
                        + (disk.isHostPath() ? ", which belongs to the host" : ", which has backup=0"));
            }
        }
        stopped.verify();
        archive.add(configEntry(guest), out -> out.write(blueprint.editor().bytes()));
        archive.add(FIREWALL, out -> out.write(blueprint.firewall()));
        archive.add(LAYOUT, out -> out.write(blueprint.layout().orElse("").getBytes(UTF_8)));
        archive.finish();
    }
}
