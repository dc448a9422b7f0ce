package org.quorate.clusterfs.fuse;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.fuse.kernel.MountException;
import org.quorate.node.Handovers.Handover;
import org.quorate.node.lifecycle.ClientEndpoints.Lease;
import org.quorate.threads.Supervised;
import org.quorate.tree.TreeListener;

/** The threads that serve a mount, from mounting or taking it over until it is unmounted or handed over. */
final class MountSession implements AutoCloseable {
    private static final Logger LOG = System.getLogger(MountSession.class.getName());

    /** How long its end waits for changes that are under way. */
    private static final Duration CHANGE_WAIT = Duration.ofSeconds(2);

    /** After which a reader is told again to stop. */
    private static final Duration READER_WAIT = Duration.ofMillis(10);

    private static final byte[] UNREADABLE = {};

    private final MountState state;
    private final Replies replies;
    private final Notifier notifier;
    private final OwnChanges own;
    private final Thread notifying;
    private final Map<Reader, Thread> readers = new HashMap<>();
    private final CompletableFuture<Boolean> takenAway = new CompletableFuture<>();
    private @Nullable Lease lease;

    private MountSession(MountState state, Trees trees, Settings settings) {
        this.state = state;
        this.replies = new Replies(state.device(), settings.interruptGrace());
        this.notifier = new Notifier(state.device(), state.known(), state.negotiation());
        this.own = new OwnChanges(notifier);
        this.notifying = thread("quorate-mount-notify", notifier);
        var requests = new Requests(
                settings, trees, state.known(), state.handles(), state.negotiation(), replies::interrupt, own);
        // The kernel wakes sleeping readers in turn, so polling helps only a single one.
        var poll = settings.readers() == 1 ? settings.poll() : Duration.ZERO;
        for (int i = 1; i <= settings.readers(); i++) {
            var reader =
                    new Reader(state.device(), requests, replies, new BusyPoll(poll, System::nanoTime), this::ended);
            readers.put(reader, thread("quorate-mount-" + i, reader));
        }
    }

    /** Mounts, and serves from then on. */
    static MountSession open(Path folder, Trees trees, Settings settings) throws MountException {
        return new MountSession(MountState.mount(folder), trees, settings)
                .start("mounted the cluster file system at {0}");
    }

    /**
     * Serves the mount of an earlier session; what has changed since is for the caller to tell. If that cannot be, for whatever reason,
     * it is unmounted: its callers would wait for good.
     */
    static Optional<MountSession> takeOver(Handover handover, Trees trees, Settings settings) {
        Optional<MountSession> session = Optional.empty();
        try {
            session = MountState.takeOver(handover).map(state -> new MountSession(state, trees, settings));
        } catch (RuntimeException | LinkageError failure) {
            LOG.log(Level.WARNING, "cannot take over the mount ({0}); mounting again", failure.toString());
        }
        session.ifPresentOrElse(taken -> taken.start("took over the mount at {0}"), handover.release());
        return session;
    }

    /** Serves a mount that the launcher holds. Ends the lease if that fails. */
    static MountSession resume(Path folder, Lease lease, Trees trees, Settings settings) throws MountException {
        MountSession session;
        try {
            session = new MountSession(MountState.resume(folder, lease), trees, settings);
        } catch (MountException failure) {
            lease.discard();
            throw failure;
        }
        session.lease = lease;
        boolean isNew = lease.state().isEmpty();
        if (isNew) {
            // The first request is INIT, and a crash before its reply leaves a mount that refuses every call.
            lease.save(UNREADABLE);
            session.readers.keySet().iterator().next().serveWaiting();
        }
        lease.save(session.state.encodeNegotiation());
        return session.start(isNew ? "mounted the cluster file system at {0}" : "took over the mount at {0}");
    }

    private MountSession start(String message) {
        readers.values().forEach(Thread::start);
        notifying.start();
        LOG.log(Level.INFO, message, state.point().path());
        return this;
    }

    private static Thread thread(String name, Runnable task) {
        return Thread.ofPlatform().name(name).daemon().unstarted(Supervised.vital(task));
    }

    /** Where changes of the tree are to be told. */
    TreeListener listener() {
        return own;
    }

    /** Runs a non-blocking action when the kernel has closed the connection. */
    void onDisconnect(Runnable action) {
        var _ = takenAway.thenRun(action);
    }

    private void ended(int errno) {
        if (takenAway.complete(true)) {
            LOG.log(
                    Level.DEBUG,
                    "the FUSE connection of the mount at {0} closed (errno {1})",
                    state.point().path(),
                    errno);
        }
    }

    /** Returns whether the mount was aborted or detached. After {@code umount -l} the connection lives on while files are open. */
    boolean isLost() {
        return takenAway.isDone() || !state.point().isMounted();
    }

    /** Ends all threads, and leaves the mount as it is; nothing, if it was taken away or the launcher holds it. Instead of {@link #close()}. */
    Optional<Handover> handOver() {
        stopUninterruptibly();
        if (lease != null) {
            endLease(lease);
            return Optional.empty();
        }
        var handover = state.handOver();
        if (takenAway.isDone()) {
            handover.release().run();
            return Optional.empty();
        }
        return Optional.of(handover);
    }

    /** Ends all threads and unmounts; who goes on using open files gets errors. */
    @Override
    public void close() {
        handOver().ifPresent(handover -> handover.release().run());
    }

    private void endLease(Lease held) {
        state.device().close();
        if (isLost()) {
            held.discard();
        } else {
            held.save(state.encode());
            held.close();
        }
    }

    private void stopUninterruptibly() {
        try {
            stop();
        } catch (InterruptedException _) {
            stopUninterruptibly();
            Thread.currentThread().interrupt();
        }
    }

    /** Each request that was read is answered, as no successor would. The notifier goes first: the kernel can make it wait for any of them. */
    private void stop() throws InterruptedException {
        notifier.stop();
        while (!notifying.join(CHANGE_WAIT)) {
            replies.giveUp();
        }
        for (var reader : readers.entrySet()) {
            do {
                reader.getKey().stop();
            } while (!reader.getValue().join(READER_WAIT));
        }
        while (!replies.awaitAll(CHANGE_WAIT)) {
            replies.giveUp();
        }
    }
}
