package org.quorate.guest.service;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.access.Caller;
import org.quorate.access.SecretMask;
import org.quorate.events.Severity;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestSpec;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestEditor;
import org.quorate.pve.formats.Spelling;
import org.quorate.pve.formats.Values;
import org.quorate.tasks.Cancellation;

/** Performs one request to change a configuration. */
final class Reconfiguration {
    /** The keys that do not affect a running guest, and so are never pending. */
    private static final Pattern METADATA = Pattern.compile(
            "description|hookscript|lock|migrate_downtime|migrate_speed|name|onboot|protection|startup|tags|unused[0-9]+");

    /** Enough to name every key. */
    private static final int MAX_LIST_CHARS = 8192;

    private final GuestHost host;
    private final GuestId guest;
    private final Privileges privileges;
    private final Map<String, String> values;
    private final Set<String> deletions;
    private final Set<String> reverts;
    private final Optional<String> digest;
    private final boolean force;
    private final boolean skipLock;

    Reconfiguration(GuestHost host, Caller caller, GuestId guest, Map<String, String> request) throws GuestException {
        this.host = host;
        this.guest = guest;
        privileges = new Privileges(caller, guest, Optional.empty(), host.files());
        privileges.requireSomeConfig();
        var parameters = new Parameters(guest, request);
        deletions = keyList(parameters, "delete");
        reverts = keyList(parameters, "revert");
        digest = parameters.text("digest");
        force = parameters.flag("force", false);
        skipLock = parameters.skipLock(caller);
        values = Settings.of(host, guest).normalize(parameters.rest());
        if (keys().isEmpty()) {
            throw parameters.invalid("no change was requested; give a setting, delete or revert");
        }
        requireDistinctKeys();
    }

    private static Set<String> keyList(Parameters parameters, String name) throws GuestException {
        var text = parameters.text(name).orElse("");
        if (text.length() > MAX_LIST_CHARS) {
            throw parameters.invalid(name + " must have at most " + MAX_LIST_CHARS + " characters; name fewer keys");
        }
        return new TreeSet<>(Values.list(text));
    }

    private void requireDistinctKeys() throws GuestException {
        var seen = new HashSet<String>();
        for (var key : keys()) {
            if (!seen.add(key)) {
                throw guest.error(
                        Kind.INVALID, key + " can be set, deleted or reverted, but only one of these at a time");
            }
        }
    }

    /** A request that sets {@code cdrom} writes {@code ide2}. Only a file that was edited by hand has the key itself. */
    private void resolveCdrom(GuestFile file) throws GuestException {
        boolean alias = guest.isVm()
                && !file.settings().containsKey("cdrom")
                && !file.config().pending().containsKey("cdrom");
        for (var keys : List.of(deletions, reverts)) {
            if (alias && keys.remove("cdrom")) {
                if (Disks.live(file.config()).stream()
                        .anyMatch(disk -> disk.key().equals("ide2") && !disk.isCdrom())) {
                    throw guest.error(
                            Kind.INVALID, "cdrom is another name for ide2, which is a disk; name the drive by its key");
                }
                keys.add("ide2");
            }
        }
        requireDistinctKeys();
    }

    private List<String> keys() {
        return Stream.of(values.keySet(), deletions, reverts)
                .flatMap(Set::stream)
                .toList();
    }

    /** Checks the privileges and the volumes, and leaves the change to a task. */
    String submit(GuestTasks tasks) throws GuestException, InterruptedException {
        var file = host.files().committed(guest);
        resolveCdrom(file);
        authorize(file);
        checkState(file, host.activity(guest).isPresent());
        new NewVolumes(host, guest, _ -> {}).check(new TreeMap<>(values));
        return tasks.run(guest.taskType("config"), guest, privileges.caller(), this::perform);
    }

    void perform(Consumer<String> log) throws GuestException, InterruptedException {
        try (var _ = host.reserve(guest, "configure", GuestHost.BUSY_TIMEOUT)) {
            var file = host.files().committed(guest);
            resolveCdrom(file);
            authorize(file);
            boolean running = host.activity(guest).isPresent();
            checkState(file, running);
            dropFromBootOrder(file);
            CloudInit.hashPassword(values, file.config().next().asText());
            var volumes = new NewVolumes(host, guest, _ -> {});
            volumes.check(values);
            var next = checkResult(file);

            var edit = new ConfigEdit(host, file);
            var media = new MediumChanges(host, file);
            var changes = new ArrayList<String>();
            GuestFile written;
            try {
                volumes.allocate(values, next, log);
                volumes.confirm();
                Cancellation.commit("it is writing the configuration");
                apply(edit, media, file, running, changes::add);
                written = edit.write(changes::add);
            } catch (GuestException | InterruptedException | RuntimeException e) {
                if (!edit.mayBeWrittenAfter(e)) {
                    media.rollBack(log);
                    volumes.rollBack(log);
                }
                throw e;
            }
            changes.forEach(log);
            reportPending(written, running, log);
            host.record(guest, "configured", Severity.INFO, guest + " was configured: " + String.join(", ", keys()));
            edit.deleteDiscarded(written, log);
        }
    }

    private void authorize(GuestFile file) throws GuestException {
        var config = file.config();
        var next = config.next().asText();
        for (var key : keys()) {
            if (!GuestEditor.isKey(guest.type(), key)
                    && !config.dropped().containsKey(key)
                    && config.current().lxc().stream()
                            .noneMatch(raw -> raw.getKey().equals(key))) {
                throw guest.error(Kind.INVALID, "unknown key '" + key + "'" + Spelling.hint(key, next.keySet()));
            }
            var current = file.settings().getOrDefault(key, "");
            var requested = reverts.contains(key) ? current : values.getOrDefault(key, "");
            privileges.requireChange(
                    key, List.of(current, next.getOrDefault(key, ""), requested), file.isSet("unprivileged"));
        }
        var referenced = Disks.live(config).stream().map(GuestDisk::volume).toList();
        for (var disk : Disks.valid(guest.type(), values)) {
            privileges.requireVolume(disk, referenced.contains(disk.volume()));
        }
        for (var disk : Disks.valid(guest.type(), file.settings())) {
            if (deletions.contains(disk.key()) && destroys(disk.key()) && Disks.isOwned(guest, disk)) {
                privileges.require("VM.Config.Disk");
                var storage = disk.volumeId().orElseThrow().storage();
                Privileges.require(privileges.caller(), "/storage/" + storage, "Datastore.AllocateSpace");
            }
        }
    }

    private boolean destroys(String key) {
        return key.startsWith("unused") || (force && GuestDisk.isDisk(guest.type(), key));
    }

    private void checkState(GuestFile file, boolean running) throws GuestException {
        file.requireDigest(digest);
        if (!skipLock) {
            file.requireUnlocked();
        }
        if (running && keys().contains("template")) {
            throw guest.error(Kind.CONFLICT, "template cannot be changed while the guest runs; stop it first");
        }
        boolean unprivileged = "1".equals(values.get("unprivileged"));
        if ((values.containsKey("unprivileged") || deletions.contains("unprivileged"))
                && unprivileged != file.isSet("unprivileged")) {
            throw guest.error(
                    Kind.INVALID,
                    "unprivileged is fixed at creation, because it determines the owners of the container's files");
        }
        for (var disk : Disks.valid(guest.type(), file.settings())) {
            var replacement = values.get(disk.key());
            boolean removed = deletions.contains(disk.key())
                    || (replacement != null
                            && !Disks.parse(guest, disk.key(), replacement)
                                    .volume()
                                    .equals(disk.volume()));
            if (removed
                    && !disk.isCloudInit()
                    && file.isSet("protection")
                    && (!disk.isCdrom() || Disks.isOwned(guest, disk))) {
                throw guest.error(
                        Kind.CONFLICT,
                        "protection forbids removing " + disk.key() + "; run " + guest.command("set", "--protection 0")
                                + " first");
            }
        }
    }

    private void dropFromBootOrder(GuestFile file) {
        var order = new ArrayList<>(
                Values.list(file.config().next().property("boot", "order").orElse("")));
        if (!keys().contains("boot") && order.removeAll(deletions)) {
            if (order.isEmpty()) {
                deletions.add("boot");
            } else {
                values.put("boot", "order=" + String.join(";", order));
            }
        }
    }

    /** Refuses what the runtime reports about the changed keys, and any problem that the change adds. Returns the resulting settings. */
    private GuestSpec checkResult(GuestFile file) throws GuestException, InterruptedException {
        var before = file.config().next();
        var after = new TreeMap<>(before.asText());
        reverts.forEach(key -> after.compute(key, (_, _) -> file.settings().get(key)));
        after.keySet().removeAll(deletions);
        after.putAll(values);
        after.remove(GuestEditor.DESCRIPTION);
        var runtime = host.runtime(guest.type());
        var known = runtime.check(new GuestSpec(guest.id(), before.asText(), before.lxc(), Map.of()));
        var result = new GuestSpec(guest.id(), after, before.lxc(), Map.of());
        var problems = new TreeMap<>(runtime.check(result));
        problems.keySet()
                .removeIf(key -> reverts.contains(key) || (known.containsKey(key) && !values.containsKey(key)));
        Settings.refuse(guest, Kind.INVALID, problems);
        return result;
    }

    private void apply(ConfigEdit edit, MediumChanges media, GuestFile file, boolean running, Consumer<String> log)
            throws GuestException, InterruptedException {
        for (var key : reverts) {
            edit.revert(key);
            log.accept("revert " + key);
        }
        for (var key : deletions) {
            boolean pending = running && !METADATA.matcher(key).matches() && GuestEditor.isKey(guest.type(), key);
            edit.delete(key, destroys(key), pending);
            log.accept("delete " + key + note(pending && file.settings().containsKey(key)));
        }
        for (var value : values.entrySet()) {
            var key = value.getKey();
            boolean pending = running && !METADATA.matcher(key).matches();
            var loaded = pending ? media.apply(key, value.getValue()) : Optional.<String>empty();
            if (loaded.isPresent()) {
                edit.set(key, loaded.get(), false);
                if (loaded.get().equals(value.getValue())) {
                    pending = false;
                } else {
                    log.accept("set " + key + ": " + loaded.get());
                }
            }
            edit.set(key, value.getValue(), pending);
            var shown = SecretMask.isSecret(key, value.getValue()) || key.equals(GuestEditor.DESCRIPTION)
                    ? ""
                    : ": " + value.getValue();
            log.accept("set " + key + shown
                    + note(pending && !value.getValue().equals(file.settings().get(key))));
        }
        if (!running) {
            edit.applyPending();
        }
    }

    /** Goes by the written file, so that earlier changes are included, and those that a stopped guest cannot take. */
    private void reportPending(GuestFile written, boolean running, Consumer<String> log) {
        var pending = new TreeSet<>(written.config().pending().keySet());
        pending.addAll(written.config().pendingDeletions().keySet());
        if (!pending.isEmpty()) {
            log.accept("pending: " + String.join(", ", pending)
                    + (running ? "; apply with " + guest.command("reboot") : "; see " + guest.command("pending")));
        }
    }

    private static String note(boolean pending) {
        return pending ? " (pending until the next start)" : "";
    }
}
