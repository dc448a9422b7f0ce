package org.quorate.events.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.events.EventQuery;
import org.quorate.events.store.Selection;
import org.quorate.events.timeline.EventSource;
import org.quorate.group.GroupException;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroups;
import org.quorate.quorum.Quorum;
import org.quorate.support.group.GroupClient;
import org.quorate.support.group.Requests;
import org.quorate.threads.Supervised;

/**
 * Exchanges events with the other nodes of the ring, with or without quorum. It uses a group of its own, so corosync and release 0.1.0
 * discard its messages unread, and it asks only the members of that group.
 */
@Component(
        service = {},
        immediate = true)
public final class Peers extends GroupClient {
    private static final System.Logger LOG = System.getLogger(Peers.class.getName());
    private static final String GROUP = "quorate.events";
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(2);
    private static final long READ_SECONDS = 8;
    private static final int MAX_REPLY_BYTES = 256 << 10;
    private static final int MAX_QUEUED = 256;

    private final Recorder log;
    private final RingObserver observer;
    private final Quorum quorum;
    private final int self;
    private final Requests<Long, PeerMessage> pending = newRequests();

    /** Starts at random, so that a late reply to an earlier process is not taken for a new one. */
    private final AtomicLong requests = new AtomicLong(new Random().nextLong());

    /** Encodes and sends, which may wait for the ring. */
    private final ScheduledThreadPoolExecutor sender = Supervised.executor(
            Thread.ofPlatform().name("quorate-events-peers").daemon().factory());

    /** Whether a feed of another node has read this log since the last announcement. Without feeds, nothing is announced. */
    private final AtomicBoolean followed = new AtomicBoolean();

    private interface Io<T> {
        T get() throws IOException;
    }

    /** Joins the group. */
    @Activate
    public Peers(
            @Reference Recorder log,
            @Reference RingObserver observer,
            @Reference StopObserver stop,
            @Reference Quorum quorum,
            @Reference ProcessGroups groups) {
        super(groups, GROUP);
        this.log = log;
        this.observer = observer;
        this.quorum = quorum;
        this.self = log.localId();
        sender.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        join();
        stop.onStop(() -> trySend(Duration.ZERO, new PeerMessage(PeerMessage.STOPPING, 0, 0, new byte[0]).encode()));
        log.setPeers(this);
    }

    @Deactivate
    @Override
    public void close() {
        log.setPeers(null);
        sender.shutdownNow();
        super.close();
    }

    /** Wakes the feeds of the other nodes. Does not block. */
    void recorded() {
        if (followed.getAndSet(false)) {
            send(PeerMessage.RECORDED, 0, 0, () -> new byte[0], _ -> followed.set(true));
        }
    }

    /** Returns the events of another node. */
    EventSource source(int nodeId, String name) {
        if (members().contains(nodeId)) {
            return new Remote(nodeId, name);
        }
        boolean inRing = quorum.status().nodes().stream().anyMatch(node -> node.nodeId() == nodeId);
        return EventSource.unavailable(
                name,
                inRing
                        ? "it has no event log; the feature is disabled or still starting, or it runs corosync or release 0.1.0"
                        : "it is offline or in another partition; run 'quorate timeline' there");
    }

    private final class Remote implements EventSource {
        private final int nodeId;
        private final String name;

        Remote(int nodeId, String name) {
            this.nodeId = nodeId;
            this.name = name;
        }

        @Override
        public String node() {
            return name;
        }

        @Override
        public CompletableFuture<Duration> offset() {
            var sent = Instant.now();
            return ask(
                    PeerMessage.CLOCK,
                    () -> new byte[0],
                    reply -> () -> Peers.offset(sent, reply.time(), Instant.now()));
        }

        @Override
        public CompletableFuture<Selection> select(EventQuery query) {
            return ask(PeerMessage.SELECT, () -> PeerMessage.of(query), reply -> reply::selection);
        }

        @Override
        public CompletableFuture<Selection> after(long clock) {
            return ask(PeerMessage.SELECT, () -> PeerMessage.ofPosition(clock), reply -> reply::selection);
        }

        private <T> CompletableFuture<T> ask(int kind, Io<byte[]> body, Function<PeerMessage, Io<T>> parse) {
            long request = requests.incrementAndGet();
            var reply = pending.expect(nodeId, request, Recorder.REPLY_TIMEOUT);
            var result = reply.thenCompose(message -> message.kind() == PeerMessage.FAILURE
                    ? CompletableFuture.<T>failedFuture(new IOException(new String(message.body(), UTF_8)))
                    : attempt(parse.apply(message)));
            send(kind, nodeId, request, body, reply::completeExceptionally);
            return result;
        }
    }

    /** Returns how far a remote clock is ahead; zero if the round trip explains the difference. */
    static Duration offset(Instant sent, Instant remote, Instant received) {
        return remote.isBefore(sent.truncatedTo(ChronoUnit.MILLIS)) || remote.isAfter(received)
                ? Duration.between(sent.plus(Duration.between(sent, received).dividedBy(2)), remote)
                        .truncatedTo(ChronoUnit.MILLIS)
                : Duration.ZERO;
    }

    private static <T> CompletableFuture<T> attempt(Io<T> action) {
        try {
            return CompletableFuture.completedFuture(action.get());
        } catch (IOException e) {
            return CompletableFuture.failedFuture(new IOException("its reply is malformed (" + e + ")", e));
        }
    }

    private void send(int kind, int target, long request, Io<byte[]> body, Consumer<Exception> failed) {
        if (sender.getQueue().size() >= MAX_QUEUED) {
            failed.accept(new IOException("too many timelines are being collected; try again"));
            return;
        }
        sender.execute(() -> {
            try {
                group().send(SEND_TIMEOUT, new PeerMessage(kind, target, request, body.get()).encode());
            } catch (IOException | GroupException e) {
                failed.accept(e);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public void delivered(GroupMember from, ByteBuffer bytes) {
        PeerMessage.decode(bytes).ifPresent(message -> {
            if (message.kind() == PeerMessage.STOPPING) {
                observer.announced(from.nodeId());
            } else if (message.kind() == PeerMessage.RECORDED) {
                log.changes().signal();
            } else if (message.target() == self) {
                received(from.nodeId(), message);
            }
        });
    }

    @Override
    protected void membersChanged(List<Integer> joined, List<Integer> left) {
        log.changes().signal();
    }

    private void received(int from, PeerMessage message) {
        switch (message.kind()) {
            case PeerMessage.CLOCK -> reply(PeerMessage.REPLY, from, message, () -> PeerMessage.of(Instant.now()));
            case PeerMessage.SELECT -> select(from, message);
            case PeerMessage.REPLY, PeerMessage.FAILURE -> pending.replied(from, message.request(), message);
            default -> {}
        }
    }

    private void select(int from, PeerMessage request) {
        try {
            int maxBytes = Math.min(MAX_REPLY_BYTES, group().maxMessageBytes());
            var position = request.position();
            position.ifPresent(_ -> followed.set(true));
            var read = position.isPresent()
                    ? log.local().after(position.get())
                    : log.local().select(request.query());
            var _ = read.orTimeout(READ_SECONDS, TimeUnit.SECONDS).whenComplete((events, failure) -> {
                if (failure == null) {
                    reply(
                            PeerMessage.REPLY,
                            from,
                            request,
                            () -> position.isPresent()
                                    ? PeerMessage.of(events, maxBytes, Selection::oldest)
                                    : PeerMessage.of(events, maxBytes));
                } else {
                    fail(
                            from,
                            request,
                            failure instanceof TimeoutException ? "its disk does not respond" : failure.getMessage());
                }
            });
        } catch (IOException | GroupException e) {
            fail(from, request, "it cannot read the request (" + e + ")");
        }
    }

    private void fail(int to, PeerMessage request, @Nullable String reason) {
        reply(PeerMessage.FAILURE, to, request, () -> String.valueOf(reason).getBytes(UTF_8));
    }

    private void reply(int kind, int to, PeerMessage request, Io<byte[]> body) {
        send(kind, to, request.request(), body, e -> LOG.log(Level.DEBUG, "events: cannot reply: {0}", e.toString()));
    }
}
