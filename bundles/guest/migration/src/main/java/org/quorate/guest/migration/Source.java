package org.quorate.guest.migration;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestHandle;
import org.quorate.guest.migration.core.Answer;
import org.quorate.guest.migration.core.Phase;
import org.quorate.guest.migration.core.Rules;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.spi.guest.LiveMigration;
import org.quorate.storage.StorageException;
import org.quorate.tasks.Cancellation;
import org.quorate.tree.TreeException;

/** Drives one migration on the node that has the guest. */
final class Source {
    /** Limits how long a stalled process on the target can keep the guest paused. */
    private static final Duration LOAD_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration ABORT_TIMEOUT = Duration.ofMinutes(2);

    /** swtpm shrinks a file to its content, but needs room to grow on a block device. */
    private static final long TPM_BYTES = 4 << 20;

    private enum Rename {
        NONE,
        UNKNOWN,
        DONE
    }

    private final Services services;
    private final Journal journal;
    private final Request request;
    private final Plan plan;
    private final GuestHandle handle;
    private final Consumer<String> log;
    private final Settler settler;
    private final List<Tunnel> tunnels = new ArrayList<>();
    private Entry entry;
    private Rename rename = Rename.NONE;
    private @Nullable Channel control;

    Source(
            Services services,
            Journal journal,
            Request request,
            Plan plan,
            String token,
            GuestHandle handle,
            Consumer<String> log) {
        this.services = services;
        this.journal = journal;
        this.request = request;
        this.plan = plan;
        this.handle = handle;
        this.log = log;
        var subject =
                new Entry.Subject(token, request.type(), request.guest(), request.target(), plan.live(), plan.run());
        entry = new Entry(subject, Phase.PREPARING);
        for (var copy : plan.copies()) {
            var volume = copy.volume().id();
            entry = copy.replicated() ? entry.withReplica(volume) : entry.withVolume(volume);
        }
        settler = new Settler(services, journal, subject, handle, log);
    }

    /** Migrates the guest. If this fails, the journal may keep an entry that must be settled later. */
    void run() throws GuestException, InterruptedException {
        long startNanos = System.nanoTime();
        try {
            journal.save(entry);
            var channel = Channel.open(services, request.target(), true, request.network());
            control = channel;
            log.accept(
                    "migrating " + request.label() + " to node " + request.target() + " (" + channel.address() + "), "
                            + (plan.live() ? "live" : plan.run() ? "by restart" : "offline") + ", "
                            + (request.secure() ? "encrypted" : "not encrypted"));
            channel.ringLinkNotice().ifPresent(log);
            transfer(channel);
            finish(channel);
            log.accept(
                    String.format(Locale.ROOT, "migration finished in %.1f s", (System.nanoTime() - startNanos) / 1e9));
        } catch (InterruptedException e) {
            if (Cancellation.isRequested()) {
                throw fail(e);
            }
            resumeIfAllowed();
            throw e;
        } catch (GuestException
                | StorageException
                | FormatException
                | TreeException
                | IOException
                | RuntimeException e) {
            throw fail(e);
        } finally {
            tunnels.forEach(Tunnel::close);
            if (control != null) {
                control.close();
            }
        }
    }

    private void transfer(Channel channel)
            throws GuestException, StorageException, FormatException, TreeException, IOException, InterruptedException {
        var path = request.type().path(request.target(), request.guest());
        services.tree().makeFolders(path.substring(0, path.lastIndexOf('/')));
        handle.update(Map.of("lock", Settler.LOCK));
        channel.call(
                Journal.describe("begin", entry.subject())
                        .withList("shared", plan.shared())
                        .withList("local", plan.takenIds()),
                log);
        var ids = new HashMap<>(plan.regenerated());
        for (var copy : plan.copies()) {
            ids.put(copy.volume().id(), allocate(channel, copy));
        }
        var changes = changes(ids);
        boolean stops = request.stop()
                && services.guests()
                        .activity(request.type().id(), request.guest())
                        .isPresent();
        Cancellation.check();
        if (stops || plan.run() && !plan.live()) {
            log.accept("shutting down " + request.label());
            handle.shutdown(request.timeout(), true, log);
        }
        for (var copy : plan.copies()) {
            if (!copy.mirrored()) {
                copy(copy.volume().id());
            }
        }
        if (plan.live()) {
            transferLive(channel, changes);
            return;
        }
        if (plan.run()) {
            channel.call(Message.of("check").withMap("setting", changes), log);
        }
        prepare(channel, changes);
        commit(channel);
    }

    private String allocate(Channel channel, Plan.Copy copy) throws IOException {
        var volume = copy.volume();
        var id = channel.call(
                        Message.of("allocate")
                                .with("volume", volume.id())
                                .with("storage", copy.storage())
                                .with("format", volume.format())
                                .with(
                                        "bytes",
                                        Math.max(
                                                volume.bytes(),
                                                copy.disk().key().equals("tpmstate0") ? TPM_BYTES : 0))
                                .with("cloudinit", copy.disk().isCloudInit())
                                .with("fixed", copy.fixed()),
                        log)
                .text("volume");
        log.accept(
                copy.disk().key() + ": " + (copy.mirrored() ? "mirroring " : "copying ") + volume.id() + " to " + id);
        return id;
    }

    /** Returns the settings whose volume has another ID on the target. */
    private Map<String, String> changes(Map<String, String> ids) throws GuestException, FormatException {
        var changes = new TreeMap<String, String>();
        for (var disk : GuestDisk.all(request.type(), handle.settings())) {
            var id = ids.getOrDefault(disk.volume(), disk.volume());
            if (!id.equals(disk.volume())) {
                changes.put(disk.key(), disk.withVolume(id).format());
            }
        }
        return changes;
    }

    private void copy(String id) throws StorageException, IOException, InterruptedException {
        var volume = services.volumes().activate(id);
        try (var channel = open("copy", id);
                var _ = Cancellation.interruptible()) {
            var progress = new Progress(id, request.bytesPerSecond(), log);
            if (volume.format().equals("subvol")) {
                DirectoryCopy.send(volume, channel, progress);
            } else {
                ImageCopy.send(volume, channel, progress);
            }
            progress.finish();
        }
    }

    private void transferLive(Channel channel, Map<String, String> changes)
            throws GuestException, TreeException, IOException, InterruptedException {
        var plugin = services.live(request.type());
        var disks = plan.copies().stream()
                .filter(Plan.Copy::mirrored)
                .map(copy -> copy.disk().key())
                .toList();
        channel.call(
                Message.of("launch")
                        .withMap("setting", changes)
                        .withMap("description", plugin.describe(request.guest()))
                        .withList("disk", disks),
                log);
        try (var outgoing = plugin.send(request.guest(), handle.settings(), request.bytesPerSecond(), log)) {
            var sockets = new TreeMap<String, Path>();
            for (var disk : disks) {
                sockets.put(disk, tunnel(disk));
            }
            try (var _ = Cancellation.interruptible()) {
                outgoing.mirror(sockets);
            }
            var memory = tunnel(LiveMigration.MEMORY);
            prepare(channel, changes);
            // The guest is paused from the end of the transfer until the target has the commit. Add nothing here.
            Optional<Instant> paused;
            try (var _ = Cancellation.interruptible()) {
                paused = outgoing.transfer(memory);
            }
            channel.expect("loaded", LOAD_TIMEOUT, log);
            var loaded = Instant.now();
            commit(channel);
            var resumed = channel.expect("resumed", log).optional("time");
            logDowntime(paused, loaded, resumed);
            try {
                outgoing.report();
            } catch (GuestException e) {
                log.accept("no statistics: " + e.getMessage());
            }
        }
    }

    /** The duration uses this machine's clock only, and so includes the way back of the target's confirmation. */
    private void logDowntime(Optional<Instant> paused, Instant loaded, String resumed) {
        var now = Instant.now();
        if (paused.isPresent() && !resumed.isEmpty()) {
            log.accept(String.format(
                    Locale.ROOT,
                    "downtime: at most %.1f ms, of which %.1f ms for the commit (paused at %s, resumed at %s by the clock of %s)",
                    Duration.between(paused.get(), now).toNanos() / 1e6,
                    Duration.between(loaded, now).toNanos() / 1e6,
                    paused.get(),
                    resumed,
                    request.target()));
        }
    }

    /** Writes the new volume IDs and both journals, so that only the rename remains. */
    private void prepare(Channel channel, Map<String, String> changes)
            throws GuestException, TreeException, IOException, InterruptedException {
        if (!changes.isEmpty()) {
            var before = new HashMap<>(handle.settings());
            before.keySet().retainAll(changes.keySet());
            entry = journal.save(entry.withRestore(before));
            handle.update(changes);
        }
        long version = services.tree()
                .entry(request.type().path(services.self(), request.guest()))
                .version();
        entry = journal.save(entry.withProof(version).in(Phase.COMMITTING));
        channel.call(Message.of("prepare"), log);
    }

    private void commit(Channel channel) throws GuestException, IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Cancellation.commit("it is handing " + request.label() + " over to node " + request.target());
        rename = Rename.UNKNOWN;
        try {
            handle.move(services.self(), request.target());
        } catch (GuestException e) {
            rename = e.kind() == Kind.CONFLICT ? Rename.NONE : Rename.UNKNOWN;
            throw e;
        }
        rename = Rename.DONE;
        channel.send(Message.of("commit"));
    }

    private void finish(Channel channel) throws GuestException, IOException, InterruptedException {
        log.accept("committed: " + request.label() + " belongs to node " + request.target());
        var reply = channel.expect("commit", log);
        if (settler.settle(reply.constant("answer", Answer.class)) == Phase.FINISHED) {
            try {
                channel.call(Message.of("done"), log);
            } catch (IOException _) {
                // The target asks by itself before it deletes its journal entry.
            }
        }
        if (!reply.optional("problem").isEmpty()) {
            throw new GuestException(Kind.FAILED, reply.optional("problem"));
        }
    }

    /** Rolls back or finishes as far as possible, and returns the exception that describes the result. */
    private GuestException fail(Exception cause) throws InterruptedException {
        var reason = Failures.describe(cause)
                + tunnels.stream()
                        .flatMap(tunnel -> tunnel.failure().stream())
                        .findFirst()
                        .map(text -> " (" + text + ")")
                        .orElse("");
        // An interrupt can arrive as an I/O error, and would make the journal fail too.
        boolean interrupted = Thread.interrupted();
        boolean rolledBack = resumeIfAllowed();
        if (interrupted) {
            throw new InterruptedException();
        }
        var phase = entry.phase();
        try {
            phase = settler.settle(Answer.PENDING);
            if (rolledBack && control != null) {
                abort(control);
            }
        } catch (IOException e) {
            log.accept(Failures.describe(e));
        }
        String outcome;
        if (rename == Rename.DONE || phase == Phase.MOVED) {
            outcome = "the guest now belongs to node " + request.target() + "; check its state there";
        } else if (rename == Rename.NONE || phase != Phase.COMMITTING) {
            outcome = "the guest stays on node " + services.self();
        } else {
            outcome = "the outcome is unknown; the guest continues on one of the nodes once that node has quorum";
        }
        return new GuestException(
                Kind.FAILED,
                "migration of " + request.label() + " to " + request.target() + " failed: " + reason + "; " + outcome,
                cause);
    }

    /** Returns whether the journal now records that the rename will never happen. */
    private boolean resumeIfAllowed() throws InterruptedException {
        if (rename != Rename.NONE) {
            return false;
        }
        tunnels.forEach(Tunnel::close); // A stalled tunnel would delay the cancellation.
        try {
            entry = settler.perform(entry, Rules.sourceFailed());
            return true;
        } catch (GuestException | StorageException | IOException e) {
            log.accept("cannot roll back yet: " + Failures.describe(e));
            return false;
        }
    }

    /** Waits until the target has cleaned up. Errors that it has sent earlier explain the failure, so they are logged. */
    private void abort(Channel channel) throws IOException {
        channel.send(Message.of("abort"));
        while (true) {
            try {
                channel.expect("abort", ABORT_TIMEOUT, log);
                return;
            } catch (Channel.RefusedException e) {
                log.accept(Failures.describe(e));
            }
        }
    }

    private Path tunnel(String stream) throws IOException, InterruptedException {
        var path = services.home().run().toAbsolutePath().resolve("migration").resolve(request.guest() + "-" + stream);
        tunnels.add(new Tunnel(path, open("stream", stream)));
        return path;
    }

    private Channel open(String operation, String name) throws IOException, InterruptedException {
        // The address that the task has logged, without another wait for one that is unreachable.
        var network = Optional.ofNullable(control).map(Channel::network);
        var channel = Channel.open(services, request.target(), request.secure(), network);
        try {
            channel.call(
                    Message.of(operation).with("token", entry.subject().token()).with("name", name), log);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }
}
