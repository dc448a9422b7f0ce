package org.quorate.health.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.health.CheckResult;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.input.Excerpt;
import org.quorate.spi.health.HealthCheck;

/** Runs one check, at most once at a time, and keeps its most recent result. Thread safe. */
final class RegisteredCheck {
    /** A result is stale if no later run has ended within this time. */
    static final Duration MAX_AGE = Duration.ofSeconds(20);

    static final int MAX_FINDINGS = 20;

    private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(2);

    /** Longer than the interval of the built-in checks, because each call of a plugin starts a platform thread. */
    private static final Duration PLUGIN_INTERVAL = Duration.ofSeconds(5);

    private static final Duration BUSY_POLL = Duration.ofMillis(10);
    private static final int MAX_TEXT_CHARS = 500;
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,63}");
    private static final System.Logger LOG = System.getLogger(RegisteredCheck.class.getName());

    /** The findings are those of the last successful run; the failure is empty if that was the last run. */
    private record Run(List<Finding> findings, String failure, long endedNanos) {}

    private final HealthCheck check;
    private final PluginOrigin origin;
    private final String name;
    private final Set<String> tags;
    private final LongSupplier nanos;
    private final long registeredNanos;
    private final AtomicBoolean running = new AtomicBoolean();

    /** Stays set while an abandoned call of a plugin has not returned. */
    private volatile boolean calling;

    private volatile boolean unregistered;
    private volatile @Nullable Run last;

    RegisteredCheck(HealthCheck check, PluginOrigin origin, Map<String, ?> properties, LongSupplier nanos) {
        this.check = check;
        this.origin = origin;
        this.nanos = nanos;
        this.registeredNanos = nanos.getAsLong();
        this.tags = tags(properties.get(HealthCheck.TAGS));
        if (properties.get(HealthCheck.NAME) instanceof String given
                && NAME.matcher(given).matches()) {
            this.name = given;
        } else {
            this.name = origin.name();
            var _ = PluginFaults.report(
                    origin,
                    "its HealthCheck needs the service property " + HealthCheck.NAME
                            + ", with up to 64 lowercase letters, digits and hyphens",
                    null);
        }
    }

    private static Set<String> tags(@Nullable Object property) {
        Stream<?> values = switch (property) {
            case null -> Stream.empty();
            case Object[] array -> Arrays.stream(array);
            case Collection<?> collection -> collection.stream();
            default -> Stream.of(property);
        };
        return values.flatMap(value -> Arrays.stream(String.valueOf(value).split("[,\\s]+")))
                .filter(tag -> !tag.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Starts a run on the executor, unless one is under way or it is too early. */
    void startIfDue(Executor executor) {
        var previous = last;
        boolean early = !origin.builtIn()
                && previous != null
                && nanos.getAsLong() - previous.endedNanos() < PLUGIN_INTERVAL.toNanos();
        if (!early && !calling && running.compareAndSet(false, true)) {
            executor.execute(this::run);
        }
    }

    /** Returns the result of a run that begins after this call. Waits while another run is under way. */
    CheckResult runNow() throws InterruptedException {
        while (calling || !running.compareAndSet(false, true)) {
            Thread.sleep(BUSY_POLL);
        }
        run();
        return result();
    }

    String name() {
        return name;
    }

    /** Ends the calls. A call that is under way may fail because its bundle has stopped, which is not reported. */
    void unregister() {
        unregistered = true;
    }

    private void run() {
        try {
            var findings = origin.builtIn()
                    ? call()
                    : PluginCalls.call(origin, "HealthCheck.check", PLUGIN_TIMEOUT, this::call);
            last = new Run(Objects.requireNonNull(findings, "the check returned null"), "", nanos.getAsLong());
        } catch (PluginFaultException e) {
            failed(String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            if (failed(e.toString())) {
                LOG.log(System.Logger.Level.ERROR, "health check " + name + " failed; the node continues", e);
            }
        } finally {
            running.set(false);
        }
    }

    /** Copies the list here, because a plugin's list is plugin code too. */
    private @Nullable List<Finding> call() {
        calling = true;
        try {
            var findings = unregistered ? List.<Finding>of() : check.check();
            return findings == null ? null : bounded(findings);
        } catch (RuntimeException | LinkageError e) {
            if (unregistered) {
                return List.of();
            }
            throw e;
        } finally {
            calling = false;
        }
    }

    private static List<Finding> bounded(List<Finding> findings) {
        if (findings.isEmpty()) {
            return List.of();
        }
        var kept = findings.stream()
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .limit(MAX_FINDINGS)
                .map(finding -> new Finding(
                        finding.severity(),
                        finding.clusterWide(),
                        Excerpt.of(finding.message(), MAX_TEXT_CHARS),
                        Excerpt.of(finding.remedy(), MAX_TEXT_CHARS)))
                .collect(Collectors.toCollection(ArrayList::new));
        if (findings.size() > MAX_FINDINGS) {
            kept.add(new Finding(
                    Severity.INFO,
                    kept.getLast().clusterWide(),
                    (findings.size() - MAX_FINDINGS) + " more findings are not shown",
                    "resolve the listed findings first"));
        }
        return List.copyOf(kept);
    }

    /** Returns whether the failure is new. */
    private boolean failed(String failure) {
        var previous = last;
        var text = Excerpt.of(failure, MAX_TEXT_CHARS);
        last = new Run(previous == null ? List.of() : previous.findings(), text, nanos.getAsLong());
        return previous == null || !previous.failure().equals(text);
    }

    boolean isBuiltIn() {
        return origin.builtIn();
    }

    /** Returns whether the {@link #result} has no findings. */
    boolean isClean() {
        var run = last;
        return run != null
                && run.findings().isEmpty()
                && run.failure().isEmpty()
                && nanos.getAsLong() - run.endedNanos() <= MAX_AGE.toNanos();
    }

    /** Returns the result. If it is stale, its last finding gives the reason. */
    CheckResult result() {
        var run = last;
        boolean overdue = nanos.getAsLong() - (run == null ? registeredNanos : run.endedNanos()) > MAX_AGE.toNanos();
        if (run != null && run.failure().isEmpty() && !overdue) {
            return new CheckResult(name, tags, run.findings(), false);
        }
        var findings = new ArrayList<>(run == null ? List.of() : run.findings());
        var remedy = origin.builtIn()
                ? "see the node's log, and restart the node if this persists"
                : "see the node's log; update or remove the plugin " + origin.name();
        if (run != null && !run.failure().isEmpty()) {
            findings.add(Finding.ofNode(Severity.WARNING, "the check failed: " + run.failure(), remedy));
        } else if (overdue) {
            findings.add(Finding.ofNode(
                    Severity.WARNING,
                    "the check has not returned for more than " + MAX_AGE.toSeconds() + " s",
                    remedy));
        } else {
            findings.add(Finding.ofNode(Severity.INFO, "the check has not run yet", "try again in a few seconds"));
        }
        return new CheckResult(name, tags, findings, true);
    }
}
