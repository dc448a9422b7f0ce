package quorate.notifications.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.events.EventCursor;
import org.quorate.tree.TreeException;
import quorate.notifications.config.Entry;
import quorate.notifications.config.NotificationConfig;
import quorate.notifications.core.Ledger;
import quorate.notifications.core.Notification;

/** Drives one ledger: feeds it from a source, stores it, and sends its messages, each target on its own thread. */
final class Dispatcher {
    private static final System.Logger LOG = System.getLogger(Dispatcher.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Within the 3 seconds that a singleton has to stop. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** Finds out what has happened. Called once a second; may block. */
    interface Source {
        /** Returns the step that applies the news to the ledger, and returns the messages to send. The step must not block. */
        Function<Ledger, List<Notification>> poll(EventCursor stored) throws InterruptedException;
    }

    private final Site site;
    private final LedgerFile file;
    private final BooleanSupplier responsible;
    private final Source source;
    private final ExecutorService sends = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("notifications-send").factory());
    private final Thread loop =
            Thread.ofPlatform().daemon().name("notifications").unstarted(this::run);

    // Guarded by this.
    private final List<Notification> unrouted = new ArrayList<>();
    private @Nullable Ledger ledger;
    private byte[] stored = new byte[0];
    private Map<String, Entry> configured = Map.of();

    Dispatcher(Site site, LedgerFile file, BooleanSupplier responsible, Source source) {
        this.site = site;
        this.file = file;
        this.responsible = responsible;
        this.source = source;
        loop.start();
    }

    private void run() {
        try {
            while (!sends.isShutdown()) {
                try {
                    advance(source.poll(load()));
                    site.report("run " + file, "");
                } catch (IOException | TreeException | RuntimeException e) {
                    report("run ", "the notifications of " + file + " are delayed: " + e);
                }
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException _) {
            // closed
        }
    }

    private synchronized EventCursor load() throws IOException, TreeException, InterruptedException {
        if (ledger == null) {
            stored = file.read();
            ledger = LedgerFile.decode(stored).orElseGet(() -> {
                LOG.log(
                        Level.ERROR,
                        "notifications: {0} is damaged, and its pending messages are lost; see ''quorate timeline''",
                        file);
                return new Ledger();
            });
        }
        return ledger.resume(System.currentTimeMillis());
    }

    private synchronized void advance(Function<Ledger, List<Notification>> step)
            throws InterruptedException, TreeException {
        var current = Objects.requireNonNull(ledger);
        unrouted.addAll(step.apply(current));
        var config = NotificationConfig.read(site.tree());
        if (!configured.isEmpty() && !configured.equals(config.entries())) {
            current.reconfigured();
        }
        configured = config.entries();
        long now = System.currentTimeMillis();
        for (; !unrouted.isEmpty(); unrouted.removeFirst()) {
            var message = unrouted.getFirst();
            var targets = config.route(message, ZoneId.systemDefault());
            LOG.log(
                    Level.INFO,
                    "notifications: for {0}: {1}",
                    targets.isEmpty() ? "no target" : String.join(", ", targets),
                    message.title());
            current.post(message, targets, site.policy(), now);
        }
        if (responsible.getAsBoolean()) {
            var due = current.start(config.activeTargets(), site.policy(), now);
            store(current);
            due.forEach((name, message) ->
                    sends.execute(() -> send(config.target(name).orElseThrow(), message)));
        }
    }

    private void send(Entry target, Notification message) {
        try {
            var outcome = site.courier().send(target, message);
            if (outcome.problem().isEmpty()) {
                LOG.log(Level.INFO, "notifications: sent to {0}: {1}", target.name(), message.title());
            } else {
                LOG.log(Level.WARNING, "notifications: target {0}: {1}", target.name(), outcome.problem());
            }
            synchronized (this) {
                var current = Objects.requireNonNull(ledger);
                current.finished(target.name(), outcome, System.currentTimeMillis());
                store(current);
            }
        } catch (InterruptedException _) {
            // The successor repeats the attempt.
        }
    }

    /** A failure does not stop the sending: a full disk is one of the things to report. */
    private void store(Ledger current) throws InterruptedException {
        var content = LedgerFile.JSON.toJson(current).getBytes(UTF_8);
        if (!Arrays.equals(content, stored) && unrouted.isEmpty() && responsible.getAsBoolean()) {
            try {
                stored = new byte[0]; // unknown after a failure
                file.write(content);
                stored = content;
                site.report("store " + file, "");
            } catch (IOException | TreeException e) {
                report(
                        "store ",
                        "cannot write " + file + ", so a restart can lose or repeat messages: " + e.getMessage());
            }
        }
    }

    private void report(String activity, String problem) {
        if (!sends.isShutdown()) {
            site.report(activity + file, problem);
        }
    }

    /** Waits briefly for the running attempts, so that the successor need not repeat them. */
    void close() throws InterruptedException {
        sends.shutdown();
        loop.interrupt();
        try {
            var _ = sends.awaitTermination(GRACE.toMillis(), TimeUnit.MILLISECONDS);
            var _ = loop.join(GRACE.dividedBy(4));
        } finally {
            sends.shutdownNow();
            site.report("run " + file, "");
            site.report("store " + file, "");
        }
    }
}
