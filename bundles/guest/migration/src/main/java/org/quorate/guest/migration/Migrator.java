package org.quorate.guest.migration;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.guest.GuestHandle;
import org.quorate.guest.migration.core.Answer;
import org.quorate.guest.migration.core.Phase;
import org.quorate.peer.PeerConnection;
import org.quorate.peer.PeerService;
import org.quorate.pve.formats.FormatException;
import org.quorate.storage.StorageException;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Runs the migrations of one node, as source and as target, and settles those that were interrupted. Thread safe. */
final class Migrator implements PeerService {
    private static final System.Logger LOG = System.getLogger(Migrator.class.getName());
    private static final String OPERATION = "migration";
    private static final Duration RESERVE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final Services services;
    private final Journal journal;
    private final Runnable unfinished;
    /** The thread that drives each migration, by token. */
    private final Map<String, Thread> active = new ConcurrentHashMap<>();

    private final Map<String, Target> targets = new ConcurrentHashMap<>();
    private volatile boolean stopped;

    /** Creates a migrator that calls {@code unfinished} when it may have left work for {@link #settleAll}. */
    Migrator(Services services, Runnable unfinished) {
        this.services = services;
        this.unfinished = unfinished;
        journal = new Journal(services.home());
    }

    void migrate(Request request, Consumer<String> log) throws GuestException, InterruptedException {
        if (Renaming.isUnderWay(services.tree())) {
            throw Plan.refusal(request, Kind.CONFLICT, Renaming.REFUSAL);
        }
        Plan.checkNodes(services, request);
        var token = Journal.newToken(request.guest());
        try (var handle = services.guests().acquire(request.guest(), OPERATION, RESERVE_TIMEOUT)) {
            claim(token, request.guest());
            var plan = new Plan(services, request);
            plan.findVolumes(log);
            new Source(services, journal, request, plan, token, handle, log).run();
        } catch (StorageException | FormatException | IOException e) {
            throw Plan.refusal(request, Kind.CONFLICT, Failures.describe(e));
        } catch (InterruptedException e) {
            throw Plan.refusal(
                    request, Kind.CONFLICT, Failures.describe(services.guests().cancellation(e)));
        } finally {
            release(token);
        }
    }

    @Override
    public void serve(PeerConnection connection) throws IOException, InterruptedException {
        try (var channel = new Channel(connection)) {
            var request = channel.receive();
            try {
                dispatch(channel, request);
            } catch (GuestException | StorageException | TreeException | IOException e) {
                channel.sendError(e);
                if (request.operation().equals("begin")) {
                    while (!channel.receive().operation().equals("abort")) {
                        channel.sendError(e);
                    }
                    channel.send(Message.of("abort"));
                }
            }
            // Closing with unread heartbeats would reset the connection, and could discard the last reply.
            while (true) {
                channel.receiveFrame();
            }
        } catch (IOException _) {
            // The source reports failures in its task, and the journal covers a lost source.
        }
    }

    private void dispatch(Channel channel, Message request)
            throws GuestException, StorageException, TreeException, IOException, InterruptedException {
        var token = request.optional("token");
        switch (request.operation()) {
            case "ask" ->
                channel.send(Message.of("ask")
                        .with(
                                "answer",
                                journal.find(token)
                                        .map(Entry::phase)
                                        .orElse(Phase.FINISHED)
                                        .answer()));
            case "abort" -> channel.send(request); // The source has failed before it began.
            case "begin" -> receive(channel, request);
            case "copy", "stream" -> {
                var target = targets.get(token);
                if (target == null || !target.source().equals(channel.node())) {
                    throw new IOException("no such migration is in progress");
                }
                target.receive(channel, request);
                if (request.operation().equals("stream")) {
                    channel.close();
                }
            }
            default -> throw new IOException("unknown request '" + request.operation() + "'");
        }
    }

    private void receive(Channel channel, Message begin)
            throws GuestException, StorageException, TreeException, IOException, InterruptedException {
        var subject = Journal.subject(begin, channel.node());
        ClusterTree.await(services.tree().sync());
        try (var handle = services.guests().acquire(subject.guest(), OPERATION, RESERVE_TIMEOUT)) {
            claim(subject.token(), subject.guest());
            var target = new Target(services, journal, subject, handle, channel);
            targets.put(subject.token(), target);
            target.run(begin);
        } finally {
            targets.remove(subject.token());
            release(subject.token());
        }
    }

    private void claim(String token, long guest) throws IOException {
        active.put(token, Thread.currentThread());
        if (stopped) {
            throw new IOException("node " + services.self() + " is stopping");
        }
        var earlier = journal.blocking(guest);
        if (earlier.isPresent()) {
            throw new IOException("an earlier migration between nodes " + services.self() + " and "
                    + earlier.get().subject().peer() + " is unfinished; try again, or run 'quorate doctor' to see why");
        }
    }

    private void release(String token) {
        synchronized (active) {
            active.remove(token);
            active.notifyAll();
        }
        unfinished.run();
    }

    /** Makes one attempt for each migration that no thread drives. Returns whether any remains. One thread at a time may call this. */
    boolean settleAll() throws IOException, InterruptedException {
        boolean remains = false;
        for (var token : journal.tokens()) {
            try {
                remains |= !active.containsKey(token) && !settle(token);
            } catch (GuestException | IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "cannot settle migration " + token, e);
                remains = true;
            }
        }
        return remains;
    }

    private boolean settle(String token) throws GuestException, IOException, InterruptedException {
        var found = journal.find(token);
        if (found.isEmpty()) {
            return true;
        }
        var entry = found.get();
        var subject = entry.subject();
        var answer = entry.phase().needsAnswer() ? Settler.ask(services, subject) : Answer.PENDING;
        Consumer<String> log = line -> LOG.log(System.Logger.Level.INFO, subject.label() + ": " + line);
        if (entry.phase() == Phase.ADOPTED) { // The guest is in normal use again, and is not reserved for this.
            return new Settler(services, journal, subject, null, log).settle(answer) == Phase.FINISHED;
        }
        try (var handle = reserve(subject.guest())) {
            var phase = new Settler(services, journal, subject, handle, log).settle(answer);
            if (phase == Phase.FINISHED || phase == Phase.ADOPTED) {
                log.accept("settled the interrupted migration with node " + subject.peer());
            }
            return phase == Phase.FINISHED;
        }
    }

    /** Returns null if the guest has been destroyed. */
    private @Nullable GuestHandle reserve(long guest) throws GuestException, InterruptedException {
        for (boolean synced = false; ; synced = true) {
            try {
                return services.guests().acquire(guest, OPERATION, SETTLE_TIMEOUT);
            } catch (GuestException e) {
                if (e.kind() != Kind.NOT_FOUND) {
                    throw e;
                }
                if (synced) {
                    return null;
                }
            }
            try {
                ClusterTree.await(services.tree().sync());
            } catch (TreeException e) {
                throw new GuestException(Kind.CONFLICT, Failures.describe(e), e);
            }
        }
    }

    /** Interrupts the migrations in progress, and waits a few seconds for them. The next instance settles them. */
    void stop() throws InterruptedException {
        stopped = true;
        active.values().forEach(Thread::interrupt);
        long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
        synchronized (active) {
            while (!active.isEmpty() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(active, deadline - System.nanoTime());
            }
        }
    }
}
