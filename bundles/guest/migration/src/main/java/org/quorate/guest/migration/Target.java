package org.quorate.guest.migration;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestHandle;
import org.quorate.guest.migration.core.Answer;
import org.quorate.guest.migration.core.Phase;
import org.quorate.guest.migration.core.Rules;
import org.quorate.spi.guest.LiveMigration;
import org.quorate.storage.SpaceGuard;
import org.quorate.storage.StorageException;
import org.quorate.threads.Supervised;

/** Serves the requests of one migration's source. One thread runs the control connection; each data connection has its own. */
final class Target {
    private static final Duration POLL = Duration.ofMillis(200);

    private final Services services;
    private final Journal journal;
    private final Entry.Subject subject;
    private final GuestHandle handle;
    private final Channel control;
    private final Settler settler;
    /** The ID of each copy by the ID of its original. */
    private final Map<String, String> copies = new ConcurrentHashMap<>();
    /** Guarded by {@code this}, as are the next three fields. */
    private final Set<Channel> streams = new HashSet<>();

    private int copying;
    private boolean ended;
    private boolean voted;
    private volatile LiveMigration.@Nullable Incoming incoming;
    private @Nullable Thread loader;
    private Entry entry;

    Target(Services services, Journal journal, Entry.Subject subject, GuestHandle handle, Channel control) {
        this.services = services;
        this.journal = journal;
        this.subject = subject;
        this.handle = handle;
        this.control = control;
        settler = new Settler(services, journal, subject, handle, control::sendLog);
        entry = new Entry(subject, Phase.RECEIVING);
    }

    String source() {
        return subject.peer();
    }

    /** Serves the control connection until it ends. The journal may then keep an entry that must be settled later. */
    void run(Message begin) throws GuestException, StorageException, IOException, InterruptedException {
        check(begin.list("shared"));
        int sourceId = services.nodes()
                .find(source())
                .orElseThrow(() -> new IOException("unknown node " + source()))
                .nodeId();
        journal.save(entry.withProof(sourceId));
        var allocator = new Allocator(services, journal, subject, begin.list("local"), control::sendLog);
        try {
            control.send(Message.of("begin"));
            while (serve(control.receive(), allocator)) {}
        } finally {
            end();
            var decision = Rules.targetDisconnected(hasVoted());
            var stored = journal.find(subject.token()).filter(found -> found.phase() == Phase.PREPARED);
            if (decision.isPresent() && stored.isPresent()) {
                settler.perform(stored.get(), decision.get());
            }
        }
    }

    private void check(List<String> shared) throws GuestException, StorageException, InterruptedException {
        if (!handle.node().equals(source())) {
            throw new GuestException(Kind.CONFLICT, subject.label() + " does not belong to node " + source());
        }
        if (services.guests().activity(subject.type().id(), subject.guest()).isPresent()) {
            throw new GuestException(Kind.CONFLICT, subject.label() + " already has a process here; stop that first");
        }
        for (var volume : shared) {
            if (services.volumes().find(volume).isEmpty()) {
                throw new StorageException(volume + " is marked as shared, but does not exist here; check the storage");
            }
        }
    }

    /** Returns false once the source has no further request. */
    private boolean serve(Message request, Allocator allocator) throws IOException, InterruptedException {
        var reply = Message.of(request.operation());
        try {
            switch (request.operation()) {
                case "allocate" -> {
                    var id = allocator.allocate(request);
                    copies.put(request.text("volume"), id);
                    reply.with("volume", id);
                }
                case "check" -> handle.prepare(request.map("setting"));
                case "launch" ->
                    incoming = services.live(subject.type())
                            .receive(
                                    handle.prepare(request.map("setting")),
                                    request.map("description"),
                                    Set.copyOf(request.list("disk")),
                                    control::sendLog);
                case "prepare" -> {
                    for (var guard : spaceGuards()) {
                        guard.check();
                    }
                    prepare();
                    return true;
                }
                case "commit" -> commit(reply);
                case "abort", "done" -> {
                    end();
                    settle();
                    handle.close(); // The source's task ends with the reply, and the next operation may follow at once.
                    control.send(reply);
                    return false;
                }
                default -> throw new IOException("unknown request '" + request.operation() + "'");
            }
        } catch (GuestException | StorageException | IOException e) {
            control.sendError(e);
            return true;
        }
        control.send(reply);
        return true;
    }

    private void settle() throws InterruptedException {
        try {
            settler.settle(Answer.GONE);
        } catch (IOException e) {
            control.sendLog(Failures.describe(e));
        }
    }

    private void prepare() throws IOException {
        var stored = journal.find(subject.token()).orElseThrow(() -> new IOException("the journal entry was deleted"));
        entry = journal.save(stored.in(Phase.PREPARED));
        var process = incoming;
        if (process == null) {
            vote(Message.of("prepare"));
            return;
        }
        control.send(Message.of("prepare"));
        loader = Thread.ofPlatform()
                .daemon()
                .name("quorate-migration-load")
                .start(Supervised.logged(() -> load(process)));
    }

    private void load(LiveMigration.Incoming process) {
        try {
            try {
                while (!hasEnded()) {
                    if (process.awaitLoaded(POLL)) {
                        vote(Message.of("loaded"));
                        return;
                    }
                }
            } catch (GuestException | RuntimeException e) {
                control.sendError(e);
            }
        } catch (IOException | InterruptedException _) {
            control.close();
        }
    }

    /** Permits the source to rename, unless this node has given up. */
    private void vote(Message message) throws IOException {
        synchronized (this) {
            if (ended) {
                return;
            }
            voted = true;
        }
        control.send(message);
    }

    private void commit(Message reply) throws IOException, InterruptedException {
        if (!hasVoted()) {
            throw new IOException("received a commit before the guest was complete");
        }
        boolean resumesFirst = Rules.resumesBeforeRecording(!copies.isEmpty());
        if (!resumesFirst) {
            journal.save(entry.in(Phase.ADOPTING));
        }
        resume();
        if (resumesFirst) {
            journal.save(entry.in(Phase.ADOPTING));
        }
        end();
        var phase = settler.settle(Answer.PENDING);
        reply.with("answer", phase.answer())
                .with(
                        "problem",
                        phase == Phase.ADOPTED
                                ? settler.problem()
                                : "node " + services.self() + " has not finished yet");
    }

    /** Takes the short way to a running guest. After a failure, the settler tries again and reports. */
    private void resume() throws IOException, InterruptedException {
        var process = incoming;
        if (process == null) {
            return;
        }
        var resumed = Message.of("resumed");
        try {
            if (subject.run()) {
                resumed.with("time", process.resume());
            }
        } catch (GuestException e) {
            control.sendLog(Failures.describe(e));
        }
        control.send(resumed);
    }

    /** Serves a data connection: the copy of a volume, or a stream of the live migration. */
    void receive(Channel channel, Message request) throws IOException, InterruptedException {
        boolean isCopy = request.operation().equals("copy");
        synchronized (this) {
            if (ended) {
                throw new IOException("the migration has ended");
            }
            streams.add(channel);
            copying += isCopy ? 1 : 0;
        }
        try {
            if (isCopy) {
                receiveCopy(channel, request.text("name"));
            } else {
                receiveStream(channel, request.text("name"));
            }
        } finally {
            synchronized (this) {
                streams.remove(channel);
                copying -= isCopy ? 1 : 0;
                notifyAll();
            }
        }
    }

    private void receiveCopy(Channel channel, String original) throws IOException, InterruptedException {
        var id = copies.get(original);
        if (id == null) {
            throw new IOException("no volume was allocated for " + original);
        }
        try {
            var volume = services.volumes().activate(id);
            channel.guard(spaceGuards());
            channel.send(Message.of("copy"));
            if (volume.format().equals("subvol")) {
                DirectoryCopy.receive(volume, channel);
            } else {
                ImageCopy.receive(volume, channel);
            }
            channel.send(Message.of("verify"));
        } catch (StorageException | IOException e) {
            // A source that is still writing sees only a broken connection.
            control.sendLog("cannot receive " + id + ": " + Failures.describe(e));
            channel.sendError(e);
            channel.close();
        }
    }

    private void receiveStream(Channel channel, String name) throws IOException, InterruptedException {
        var process = incoming;
        if (process == null) {
            throw new IOException("no process waits for the guest");
        }
        try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(process.socket(name)))) {
            channel.send(Message.of("stream"));
            try {
                channel.guard(name.equals(LiveMigration.MEMORY) ? List.of() : spaceGuards());
                Tunnel.relay(socket, channel);
            } catch (IOException | StorageException e) {
                if (e.getCause() instanceof StorageException) {
                    control.sendLog(Failures.describe(e));
                }

                channel.close(); // An error message would be taken for data.
            }
        }
    }

    private List<SpaceGuard> spaceGuards() throws StorageException {
        var guards = new ArrayList<SpaceGuard>();
        for (var id : copies.values()) {
            guards.add(services.volumes().spaceGuard(id));
        }
        return guards;
    }

    /** Ends all transfers, so that nothing writes to a volume or uses the process while the settler works. */
    private void end() throws InterruptedException {
        synchronized (this) {
            ended = true;
            streams.forEach(Channel::close);
        }
        try {
            if (loader != null) {
                loader.join();
            }
        } finally {
            var process = incoming;
            incoming = null;
            if (process != null) {
                process.close();
            }
        }
        synchronized (this) {
            // Only copies write by themselves. A stream can block on a stalled process until the settler stops that.
            while (copying > 0) {
                wait();
            }
        }
    }

    private synchronized boolean hasEnded() {
        return ended;
    }

    private synchronized boolean hasVoted() {
        return voted;
    }
}
