package org.quorate.guest.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.guest.GuestActivity;
import org.quorate.pve.formats.GuestSize;
import org.quorate.pve.view.GuestEntry;
import org.quorate.status.ClusterStatus;

/** Publishes the state of guests in the columns of Proxmox VE's status daemon. Not thread safe. */
final class GuestMeasurements {
    private static final String NAME = "pve-vm-9.0/";
    private static final String OLD_NAME = "pve2.3-vm/";
    private static final String UNKNOWN = "U";
    private static final Duration MIN_CPU_INTERVAL = Duration.ofSeconds(1);

    /** All nodes, including those with pmxcfs, forget a measurement after five minutes. */
    private static final Duration RENEWAL = Duration.ofMinutes(4);

    /** The columns for host memory and pressure stalls, which are not measured. */
    private static final String SUFFIX = ":U".repeat(7);

    private record Sample(long pid, Instant time, long cpuNanos, double busyCpus) {}

    /**
     * What is known about a stopped guest.
     *
     * @param period counts the {@link #RENEWAL}s
     * @param measurement the cluster's measurement after this node has published it, or left it to another program
     */
    private record Stopped(GuestEntry file, long period, Optional<String> measurement) {}

    private final Supplier<Optional<ClusterStatus>> status;
    private final InstantSource clock;
    private final Map<GuestId, Sample> samples = new HashMap<>();
    private final Set<GuestId> sampled = new HashSet<>();
    private Map<Long, Stopped> stopped = new HashMap<>();
    private Map<Long, Stopped> stoppedBefore = Map.of();
    private Optional<Integer> membership = Optional.empty();

    GuestMeasurements(Supplier<Optional<ClusterStatus>> status, InstantSource clock) {
        this.status = status;
        this.clock = clock;
    }

    /** Begins a round over all guests. A node that has joined knows no measurements, so all are published again after a membership change. */
    void beginRound() {
        var current = status.get().map(ClusterStatus::version);
        stoppedBefore = current.equals(membership) ? stopped : Map.of();
        stopped = new HashMap<>();
        membership = current;
        sampled.clear();
    }

    /** Forgets the guests that the round did not include. */
    void endRound() {
        samples.keySet().retainAll(sampled);
        stoppedBefore = Map.of();
    }

    /** Publishes a stopped guest only if its file or its measurement has changed, or if the measurement is about to expire. */
    void keepStopped(GuestEntry file) {
        // The ID spreads the renewals over the period.
        long period = (clock.instant().getEpochSecond() + file.id()) / RENEWAL.toSeconds();
        var known = new Stopped(file, period, present(file.id()));
        if (!known.equals(stoppedBefore.get(file.id()))) {
            publish(new GuestFile(file), Optional.empty(), false);
            known = new Stopped(file, period, present(file.id()));
        }
        stopped.put(file.id(), known);
    }

    private Optional<String> present(long id) {
        return status.get()
                .flatMap(service -> service.measurement(NAME + id).or(() -> service.measurement(OLD_NAME + id)));
    }

    /**
     * Publishes a guest. One that has no process of Quorate's is left to another program that already publishes it.
     *
     * @param foreign whether Proxmox VE runs the guest
     */
    void publish(GuestFile file, Optional<GuestActivity> activity, boolean foreign) {
        long id = file.guest().id();
        if (activity.isPresent() || present(id).orElse(SUFFIX).endsWith(SUFFIX)) {
            var value = (columns(file, activity, foreign) + SUFFIX + "\0").getBytes(UTF_8);
            status.get().ifPresent(service -> service.put("rrd/" + NAME + id, value));
        }
    }

    private String columns(GuestFile file, Optional<GuestActivity> activity, boolean foreign) {
        var guest = file.guest();
        var size = GuestSize.of(file.config());
        long cpus = Math.max(1, size.cpus().orElse(Runtime.getRuntime().availableProcessors()));
        var counters = activity.map(GuestActivity::counters).orElse(Map.of());
        Function<String, String> counter =
                name -> counters.containsKey(name) ? String.valueOf(counters.get(name)) : UNKNOWN;
        var name = file.config().name().orElse(guest.isVm() ? "VM " + guest.id() : "CT" + guest.id());
        // Readers take "unknown" for a node that is offline. A process that does not respond still exists.
        var state = activity.map(GuestActivity::state)
                .map(text -> text.matches("(?!unknown$|stopped$)[a-z][a-z-]{0,31}") ? text : "running");
        return String.join(
                ":",
                activity.isPresent() || foreign ? counter.apply("uptime") : "0",
                name.substring(0, Math.min(name.length(), 255)).replaceAll("[:\\p{Cntrl}]", "_"),
                state.orElse(foreign ? "running" : "stopped"),
                file.isSet("template") ? "1" : "0",
                Long.toString(clock.instant().getEpochSecond()),
                Long.toString(cpus),
                activity.map(process -> cpu(guest, process, cpus)).orElse(UNKNOWN),
                Long.toString(size.memoryBytes()),
                counter.apply("mem"),
                Long.toString(size.diskBytes().orElse(0)),
                counter.apply("disk"),
                counter.apply("netin"),
                counter.apply("netout"),
                counter.apply("diskread"),
                counter.apply("diskwrite"));
    }

    /** Returns the fraction of its CPUs that the guest has used since the last sample. */
    private String cpu(GuestId guest, GuestActivity process, long cpus) {
        var used = process.counters().get("cputime");
        if (used == null) {
            return UNKNOWN;
        }
        var now = clock.instant();
        var sample = samples.get(guest);
        if (sample == null || sample.pid != process.pid() || used < sample.cpuNanos || now.isBefore(sample.time)) {
            sample = new Sample(process.pid(), now, used, 0);
        } else if (!now.isBefore(sample.time.plus(MIN_CPU_INTERVAL))) {
            double busy = (double) (used - sample.cpuNanos)
                    / Duration.between(sample.time, now).toNanos();
            sample = new Sample(process.pid(), now, used, busy);
        }
        samples.put(guest, sample);
        sampled.add(guest);
        return String.format(Locale.ROOT, "%.5f", sample.busyCpus / cpus);
    }
}
