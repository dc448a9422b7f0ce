package org.quorate.quorum.qnetd;

import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ActiveConfiguration;
import org.quorate.node.NodeHome;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.RingId;
import org.quorate.spi.quorum.DeviceVotes;
import org.quorate.spi.quorum.DeviceVotes.Opinion;
import org.quorate.spi.quorum.Heuristics;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;

/** Requests the vote of the QNetd server in {@code quorum.device}, if any, and reports it to the quorum provider. */
@Component(
        service = {},
        immediate = true)
public final class QnetdDevice {
    private static final System.Logger LOG = System.getLogger(QnetdDevice.class.getName());
    private static final String FOLDER = "qdevice";

    /** Not all nodes are to come back at once. */
    private static final int MAX_PAUSE_MILLIS = 4500;

    /** Exceeds the other nodes' pause by the time for a TLS handshake, or for a repeated SYN. */
    private static final int HEAD_START_MILLIS = MAX_PAUSE_MILLIS + 2500;

    /** How often a node that is barred from the device checks whether that has ended. */
    private static final int BARRED_POLL_MILLIS = 250;

    private static final String BARRED = "this node is quarantined, so it leaves the vote to the other nodes";

    /** Questions in a heartbeat. */
    static final int BEATS = 4;

    /** After what only somebody can mend. */
    private static final int LONG_PAUSE_MILLIS = 60_000;

    private sealed interface Event {
        record Counted(QuorumStatus status) implements Event {}

        record Came(Connection from, Message message) implements Event {}

        record Broke(Connection from, String why) implements Event {}

        record Checked(Thread source, Heuristics.Result result) implements Event {}

        /** The configuration was read again. */
        record Changed() implements Event {}
    }

    private final DeviceVotes votes;
    private final Counts counts;
    private final QnetdReport report;
    private final HeuristicsRuns runs;
    private final Certificates certificates;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private @Nullable Thread worker;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable ClusterTree tree;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable ClusterRing clusterRing;

    private volatile Optional<QnetdSettings> wanted = Optional.empty();

    // Of the worker.

    private @Nullable QuorumStatus status;
    private final ReconnectOrder order = new ReconnectOrder();
    private String problem = "";
    private Heuristics.Result lastResult = Heuristics.Result.UNDEFINED;

    /** Creates the component, which starts no thread without a QNetd server. */
    @Activate
    public QnetdDevice(
            @Reference DeviceVotes votes,
            @Reference Counts counts,
            @Reference QnetdReport report,
            @Reference Heuristics heuristics,
            @Reference NodeHome home) {
        this.votes = votes;
        this.counts = counts;
        this.report = report;
        this.runs = new HeuristicsRuns(heuristics, (source, result) -> events.add(new Event.Checked(source, result)));
        this.certificates = new Certificates(home.etc().resolve(FOLDER), () -> tree);
    }

    /** Called with the configuration, and again when it was read anew: then properties of its service change. */
    @Reference(updated = "configure")
    synchronized void configure(ActiveConfiguration configuration) {
        var cluster = configuration.cluster();
        wanted = cluster.quorum()
                .device()
                .filter(device -> device.model().equals("net"))
                .flatMap(device -> device.net()
                        .map(net -> QnetdSettings.of(net, device.timeoutMillis(), cluster, configuration.members())));
        report.configured(wanted.orElse(null));
        cluster.quorum().device().ifPresent(report::useTimeouts);
        if (worker != null) {
            events.add(new Event.Changed());
        } else if (wanted.isPresent()) {
            counts.tell(next -> events.add(new Event.Counted(next)));
            worker = Thread.ofVirtual().name("quorate-qnetd").start(Supervised.restarting(this::run));
        }
    }

    @Deactivate
    synchronized void close() throws InterruptedException {
        counts.tellNobody();
        if (worker != null) {
            worker.interrupt();
            worker.join();
        }
        report.configured(null);
        votes.leave();
    }

    private void run() {
        try {
            while (true) {
                var server = wanted;
                if (server.isPresent()) {
                    votes.say(Opinion.SILENT, RingId.NONE);
                    // Without a ring, this machine may be a clone, whose packets would break the original's connection.
                    int pause = isInRing() ? ask(server.get()) : Integer.MAX_VALUE;
                    pause(wanted.equals(server) ? pause : 0);
                } else {
                    votes.leave();
                    pause(Integer.MAX_VALUE);
                }
            }
        } catch (InterruptedException e) {
            // The component goes.
        }
    }

    private boolean isInRing() {
        return status != null && !status.ring().equals(RingId.NONE);
    }

    private boolean isBarred() {
        var ring = clusterRing;
        return ring != null && ring.isBarredFromDevice();
    }

    private void counted(QuorumStatus next) {
        status = next;
        report.counted(next);
    }

    /** Returns early if the configuration changes, or if the node enters a ring after it had none. */
    private void pause(int millis) throws InterruptedException {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (true) {
            switch (events.poll(until - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                case null -> {
                    return;
                }
                case Event.Changed _ -> {
                    return;
                }
                case Event.Counted(var next) -> {
                    boolean hadRing = isInRing();
                    counted(next);
                    if (!hadRing && isInRing()) {
                        return;
                    }
                }
                case Event.Came _, Event.Broke _, Event.Checked _ -> {} // of a connection that is over
            }
        }
    }

    /** Runs one connection to its end, and returns the pause before the next in milliseconds. */
    private int ask(QnetdSettings server) throws InterruptedException {
        if (isBarred()) {
            tell(server, BARRED);
            return BARRED_POLL_MILLIS;
        }
        try (var connection = Connection.open(server, certificates)) {
            if (order.mustWait(status != null && status.quorate()) && server.keepActive()) {
                tell(server, "this node waits until the partition that had the vote has reconnected");
                return HEAD_START_MILLIS;
            }
            Thread.ofVirtual().name("quorate-qnetd-reader").start(() -> read(connection));
            try {
                return converse(server, connection) ? shortPause() : LONG_PAUSE_MILLIS;
            } finally {
                runs.stop();
                votes.say(
                        Opinion.SILENT,
                        RingId.NONE); // before the QNetd server sees that this node is gone, and asks others
            }
        } catch (IOException e) {
            order.lostServer();
            tell(server, String.valueOf(e.getMessage()));
            return shortPause();
        }
    }

    private static int shortPause() {
        return ThreadLocalRandom.current().nextInt(MAX_PAUSE_MILLIS);
    }

    private void read(Connection connection) {
        try {
            while (true) {
                events.add(new Event.Came(connection, connection.read()));
            }
        } catch (EOFException e) {
            events.add(new Event.Broke(
                    connection,
                    "the QNetd server closed the connection; with TLS, it may have rejected the certificate"));
        } catch (IOException e) {
            events.add(new Event.Broke(connection, String.valueOf(e.getMessage())));
        }
    }

    private boolean converse(QnetdSettings server, Connection connection) throws IOException, InterruptedException {
        var session = new QnetdSession(server);
        long period = TimeUnit.MILLISECONDS.toNanos(server.heartbeatMillis()) / BEATS;
        long beat = System.nanoTime() + period;
        var effects = session.opened(System.nanoTime());
        while (true) {
            for (var effect : effects) {
                switch (effect) {
                    case Effect.Send(var message) -> connection.send(message);
                    case Effect.Say(var opinion, var ring) -> {
                        order.decided(opinion);
                        report.decided(opinion, session.memberCount());
                        say(opinion, ring);
                    }
                    case Effect.RunHeuristics() -> runs.restart();
                    case Effect.Accepted() -> {
                        LOG.log(Level.INFO, "quorum device: connected to {0}", server);
                        if (session.ignoresHeuristics()) {
                            LOG.log(
                                    Level.WARNING,
                                    "quorum device: {0} does not support heuristics, so they do not run; upgrade corosync-qnetd",
                                    server);
                        }
                        report.connected(connection.tlsState());
                        problem = "";
                        counts.repeat();
                    }
                    case Effect.End(var why, boolean again) -> {
                        tell(server, why);
                        return again;
                    }
                }
            }
            long left = beat - System.nanoTime();
            // A beat that is due comes first: after a pause of this process, an old vote must not be confirmed.
            effects = switch (left <= 0 ? null : events.poll(left, TimeUnit.NANOSECONDS)) {
                case null -> {
                    beat += period;
                    yield session.beat(System.nanoTime());
                }
                case Event.Changed _ ->
                    wanted.filter(server::isSame)
                            .map(session::configured)
                            .orElse(List.of(new Effect.End("the configuration has changed", true)));
                case Event.Counted(var next) -> {
                    counted(next);
                    // The server would wait for this node's view of the new membership before it gives any node its
                    // vote.
                    yield isInRing()
                            ? session.counted(next)
                            : List.of(new Effect.End("this node has left the ring", true));
                }
                case Event.Came(var from, var message) -> {
                    if (from != connection) {
                        yield List.of();
                    }
                    report.replied();
                    yield session.received(message);
                }
                case Event.Checked(var source, var result) ->
                    runs.isCurrent(source) ? checked(session, result) : List.of();
                case Event.Broke(var from, var why) -> {
                    if (from != connection) {
                        yield List.of();
                    }
                    throw new IOException(why);
                }
            };
            if (isBarred()) {
                // The new ring must not be reported: the server could prefer it, and reject the healthy nodes.
                effects = List.of(new Effect.End(BARRED, true));
            }
        }
    }

    private List<Effect> checked(QnetdSession session, Heuristics.Result result) {
        if (!result.equals(lastResult)) {
            lastResult = result;
            LOG.log(
                    result.outcome() == Heuristics.Outcome.FAIL ? Level.WARNING : Level.INFO,
                    "quorum device: {0}",
                    result.describe());
        }
        report.checked(result);
        return session.checked(result.outcome());
    }

    /** What was taken back must not be given to others before this node knows it: so the QNetd server hears nothing more then. */
    private void say(Opinion opinion, RingId ring) throws IOException, InterruptedException {
        if (!votes.say(opinion, ring)) {
            throw new IOException("the local ring is not responding");
        }
    }

    private void tell(QnetdSettings server, String why) {
        report.disconnected(why);
        if (!why.equals(problem) && !Thread.currentThread().isInterrupted()) {
            problem = why;
            LOG.log(Level.WARNING, "quorum device: no vote from {0}: {1}", server, why);
        }
    }
}
