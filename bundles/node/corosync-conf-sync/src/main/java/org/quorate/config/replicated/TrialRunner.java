package org.quorate.config.replicated;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ConfigurationException;
import org.quorate.config.replicated.trial.Trial;
import org.quorate.config.replicated.trial.TrialCodec;
import org.quorate.config.replicated.trial.TrialMessage;
import org.quorate.config.replicated.trial.TrialState;
import org.quorate.config.replicated.trial.TrialState.Outcome;
import org.quorate.group.GroupMember;
import org.quorate.group.ProcessGroups;
import org.quorate.support.group.GroupClient;
import org.quorate.threads.Supervised;

/** Runs the {@link TrialState} of this node on one thread, which never waits for quorum or the cluster file system. */
final class TrialRunner extends GroupClient implements TrialState.Host {
    private static final System.Logger LOG = System.getLogger(TrialRunner.class.getName());
    private static final String GROUP = "quorate.config.trial";
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(1);

    /** How a trial has ended on this node. */
    record Ending(Trial trial, Outcome outcome, String reason) {
        String text() {
            var version = "version " + Long.toUnsignedString(trial.version());
            return switch (outcome) {
                case CONFIRMED -> version + " was confirmed";
                case SUPERSEDED -> version + " was discarded unconfirmed: " + reason;
                case REVERTED ->
                    version + " was reverted to version " + Long.toUnsignedString(trial.base()) + ": " + reason;
            };
        }
    }

    private final ActiveConfiguration configuration;
    private final TrialJournal journal;
    private final TrialState state;
    private final ScheduledExecutorService worker =
            Supervised.executor(Thread.ofVirtual().name("quorate-trial").factory());
    private volatile Optional<TrialState.Status> status = Optional.empty();
    private volatile Optional<Ending> last = Optional.empty();

    TrialRunner(ProcessGroups groups, ActiveConfiguration configuration, TrialJournal journal) {
        super(groups, GROUP);
        this.configuration = configuration;
        this.journal = journal;
        var local = configuration.members().local();
        this.state = new TrialState(local.nodeId(), local.name(), this);
    }

    Optional<TrialState.Status> status() {
        return status;
    }

    Optional<Ending> last() {
        return last;
    }

    void abort(String reason) {
        run(() -> state.abort(reason));
    }

    void abort(Trial trial, String reason) {
        run(() -> state.status().filter(now -> now.trial().id() == trial.id()).ifPresent(_ -> state.abort(reason)));
    }

    void configurationChanged() {
        run(() -> {});
    }

    /** Waits until a condition on this runner or the configuration holds, and returns whether it does. */
    synchronized boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    private void run(Runnable input) {
        if (!worker.isShutdown()) {
            worker.execute(() -> step(input));
        }
    }

    private void step(Runnable input) {
        if (!configuration.isOnTrial()) {
            state.fileLoaded(configuration.cluster().document().text());
        }
        input.run();
        synchronized (this) {
            status = state.status();
            notifyAll();
        }
    }

    @Override
    public void delivered(GroupMember sender, ByteBuffer bytes) {
        TrialCodec.decode(bytes)
                .ifPresentOrElse(
                        message -> run(() -> receive(sender.nodeId(), message)),
                        () -> LOG.log(
                                Level.WARNING, "corosync.conf: ignored an unknown message from node {0}", sender));
    }

    private void receive(int sender, TrialMessage message) {
        state.received(sender, message, System.nanoTime());
        if (message instanceof TrialMessage.Start(var trial)) {
            var _ = worker.schedule(
                    () -> step(() -> state.tick(System.nanoTime())),
                    trial.window().toNanos(),
                    TimeUnit.NANOSECONDS);
        }
    }

    @Override
    protected void membersChanged(List<Integer> joined, List<Integer> left) {
        var present = Set.copyOf(members());
        run(() -> {
            state.membersChanged(present, Set.copyOf(joined));
            // A node that restarts has the old addresses. It must find the ring there before HA fences it.
            if (!left.isEmpty()
                    && state.status().filter(now -> Readdress.owns(now.trial())).isPresent()) {
                state.abort("a node has left the cluster");
            }
        });
    }

    @Override
    protected void lost(List<Integer> before, String reason) {
        abort("this node has left the process group: " + reason);
    }

    @Override
    public long version() {
        return configuration.cluster().configVersion();
    }

    @Override
    public Optional<String> load(Trial trial) {
        try {
            configuration.beginTrial(trial.text(), "version " + Long.toUnsignedString(trial.version()));
        } catch (ConfigurationException e) {
            return Optional.of(e.problems().getFirst().toString());
        }
        journal.started(trial);
        return Optional.empty();
    }

    @Override
    public void unload() {
        configuration.endTrial();
    }

    @Override
    public void send(TrialMessage message) {
        if (!trySend(SEND_TIMEOUT, TrialCodec.encode(message))) {
            LOG.log(
                    Level.WARNING,
                    "corosync.conf: cannot notify the other nodes of an unconfirmed change; see 'quorate ring status'");
        }
    }

    @Override
    public void ended(Trial trial, Outcome outcome, String reason) {
        var ending = new Ending(trial, outcome, reason);
        last = Optional.of(ending);
        journal.ended(ending);
    }

    /** Reverts, because no timer would be left to do so. */
    @Override
    public void close() {
        abort("the service was stopped on " + configuration.members().local().name());
        worker.execute(worker::shutdownNow); // after the abort; also cancels the timers
        try {
            var _ = worker.awaitTermination(SEND_TIMEOUT.multipliedBy(5).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        super.close();
    }
}
