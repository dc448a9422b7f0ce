package org.quorate.access.audit;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.AuditLog;
import org.quorate.access.SecretMask;
import org.quorate.status.ClusterLog;
import org.quorate.threads.DelayedTask;
import org.quorate.threads.Supervised;

/** Keeps a flood from pushing everything else out of the log: what follows each other is a {@link Burst}. */
@Component
public final class BurstLog implements AuditLog {
    /** Addresses share so many bursts, as who attacks may have any number of them. */
    private static final int PLACES = 8;

    private static final Duration CALM_IF_REFUSED = Duration.ofDays(1);
    private static final Duration CALM = Duration.ofHours(1);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    private final ClusterLog log;
    private final InstantSource clock;
    private final Map<Integer, Burst> refused = new HashMap<>();

    /** By user and address, which only those have who are known. */
    private final Map<String, Burst> accepted = new HashMap<>();

    /** By user. */
    private final Map<String, Burst> read = new HashMap<>();

    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-audit").factory());
    private final DelayedTask check = new DelayedTask(timer, CHECK_INTERVAL, this::tellCounted);

    /** Writes into this one. */
    @Activate
    public BurstLog(@Reference ClusterLog log) {
        this(log, InstantSource.system());
    }

    BurstLog(ClusterLog log, InstantSource clock) {
        this.log = log;
        this.clock = clock;
    }

    @Deactivate
    synchronized void close() {
        timer.shutdownNow();
        all().forEach(bursts -> bursts.values().forEach(this::tellCounted));
    }

    private List<Map<?, Burst>> all() {
        return List.of(refused, accepted, read);
    }

    @Override
    public synchronized void accepted(String program, String user, String from) {
        add(accepted, user + " " + from, CALM, Entry.accepted(program, user, from));
    }

    @Override
    public synchronized void refused(String program, String user, String from, String why) {
        int place = Math.floorMod(from.hashCode(), PLACES);
        add(refused, place, CALM_IF_REFUSED, Entry.refused(program, user, from, why));
    }

    @Override
    public synchronized void read(String program, String user, String what) {
        add(read, user, CALM, new Entry(ClusterLog.INFO, user, program, what));
    }

    @Override
    public void completed(String program, String user, String action, String outcome) {
        tell(Entry.completed(program, user, action, outcome));
    }

    private <K> void add(Map<K, Burst> bursts, K key, Duration calm, Entry entry) {
        var now = clock.instant();
        var burst =
                bursts.compute(key, (_, known) -> known == null || known.isOver(now) ? new Burst(now, calm) : known);
        if (burst.isTold(entry, now)) {
            tell(entry);
        }
        check.request();
    }

    private void tell(Entry entry) {
        log.log(entry.priority(), entry.user(), entry.program(), SecretMask.text(entry.text()));
    }

    private void tellCounted(Burst burst) {
        burst.take().ifPresent(this::tell);
    }

    /** Logs the counts that are due, and runs again while others remain. */
    synchronized void tellCounted() {
        var now = clock.instant();
        for (var bursts : all()) {
            bursts.values().stream().filter(burst -> burst.isDue(now)).forEach(this::tellCounted);
            bursts.values().removeIf(burst -> burst.isOver(now));
            if (bursts.values().stream().anyMatch(Burst::hasCounted)) {
                check.request();
            }
        }
    }
}
