package org.quorate.firewall.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.filter.FirewallStatus.State;
import org.quorate.firewall.rules.Compiler;
import org.quorate.firewall.rules.Compiler.GuestTable;
import org.quorate.firewall.rules.Login;
import org.quorate.firewall.rules.Site;

/**
 * Keeps the kernel's rules equal to the files, unless these cut the node off. Only the host's rules are ever reverted: those of guests cannot
 * affect the node, and must be the same after a migration. Not thread safe, except for {@link #outcome}.
 */
final class Enforcer {
    /** What the enforcer observes. */
    interface Surroundings {
        /** Returns a name for each peer and each link to a peer that works now. */
        Set<String> reachable();

        /** Returns the open connections of administrators. */
        List<Login> logins(Site site) throws IOException;

        /** Returns the time in which the ring notices a lost peer. */
        Duration detectionTime();

        /** Returns a monotonic time. */
        Duration now();

        void report(Occurrence event);
    }

    /** The result of the last update, and the files that it saw. */
    record Outcome(State state, HostFiles files, boolean host, List<Long> guests, String reason) {}

    private record Trial(HostFiles files, Set<String> reachable, Duration end) {}

    private record Loaded(Site site, HostFiles hostFiles, String host) {}

    private final Kernel kernel;
    private final GuestLoader guests;
    private final Path stateFile;
    private final Surroundings surroundings;
    private @Nullable Verdicts verdicts;
    private @Nullable Verdicts saved;
    private @Nullable Trial trial;
    private @Nullable Loaded loaded;
    private boolean stale;
    private volatile Outcome outcome = new Outcome(State.PENDING, HostFiles.NONE, false, List.of(), "");

    Enforcer(Kernel kernel, Path stateFile, Surroundings surroundings) {
        this.kernel = kernel;
        guests = new GuestLoader(kernel);
        this.stateFile = stateFile;
        this.surroundings = surroundings;
    }

    Outcome outcome() {
        return outcome;
    }

    /** Loads what has changed, and advances the verification. Failures become the outcome. */
    void update(Inputs inputs) throws InterruptedException {
        var failures = new ArrayList<>(inputs.faults());
        boolean changed = false;
        try {
            if (!Files.exists(stateFile)) {
                // The file also records that the tables belong to this node.
                verdicts().write(stateFile);
            }
            judge(inputs);
            changed = load(inputs.site(), trial == null ? verdicts().accepted() : trial.files());
            if (!verdicts().equals(saved)) {
                verdicts().write(stateFile);
                saved = verdicts;
            }
        } catch (IOException e) {
            if (trial != null && (loaded == null || !loaded.hostFiles().equals(trial.files()))) {
                trial = null;
            }
            failures.add(describe(e));
        }
        try {
            changed |= Files.exists(stateFile) && guests.load(inputs);
        } catch (IOException e) {
            failures.add(describe(e));
        }
        if (changed) {
            surroundings.report(Occurrence.of(
                    "firewall.loaded",
                    Severity.INFO,
                    "firewall rules loaded: host " + (filtersHost() ? "filtered" : "unfiltered") + ", guests filtered: "
                            + guests.filtered().size()));
        }
        publish(inputs.files(), failures.stream().distinct().collect(Collectors.joining(". ")));
    }

    void fail(HostFiles files, IOException cause) {
        publish(files, describe(cause));
    }

    static String describe(IOException cause) {
        return cause.getClass() == IOException.class ? String.valueOf(cause.getMessage()) : cause.toString();
    }

    private boolean filtersHost() {
        return loaded != null && !loaded.host().isEmpty();
    }

    /** Forgets that files were reverted; with force, accepts them unchecked. */
    void retry(HostFiles files, boolean force) throws IOException {
        verdicts = Verdicts.accept(force ? files : verdicts().accepted());
        trial = force ? null : trial;
        stale = true;
        guests.invalidate();
    }

    /** Makes the next update load the rules again if another program has deleted a table. */
    void checkTables() throws IOException, InterruptedException {
        if (!filtersHost() && guests.filtered().isEmpty()) {
            return;
        }
        var tables = kernel.tables();
        boolean missing = guests.noticeDeletion(tables);
        if (filtersHost() && !tables.contains(Compiler.HOST_TABLE)) {
            loaded = null;
            missing = true;
        }
        if (missing) {
            surroundings.report(Occurrence.of(
                    "firewall.missing",
                    Severity.WARNING,
                    "another program has deleted the firewall rules; loading them again"));
        }
    }

    /** Deletes the tables, if this node has ever loaded any. */
    void remove() throws IOException, InterruptedException {
        if (Files.exists(stateFile)) {
            kernel.load(Compiler.delete(Compiler.HOST_TABLE));
            guests.replace(GuestTable.NONE);
            Files.delete(stateFile);
            surroundings.report(
                    Occurrence.of("firewall.removed", Severity.WARNING, "this node no longer enforces the firewall"));
        }
        verdicts = null;
        saved = null;
        trial = null;
        loaded = null;
        outcome = new Outcome(State.PENDING, HostFiles.NONE, false, List.of(), "");
    }

    private Verdicts verdicts() throws IOException {
        if (verdicts == null) {
            verdicts = Verdicts.read(stateFile);
            saved = verdicts;
        }
        return verdicts;
    }

    private void judge(Inputs inputs) throws IOException {
        var running = trial;
        if (running != null) {
            var lost = new TreeSet<>(running.reachable());
            lost.removeAll(surroundings.reachable());
            if (!lost.isEmpty()) {
                reject(running.files(), "contact was lost after the rules were loaded: " + String.join(", ", lost));
            } else if (surroundings.now().compareTo(running.end()) >= 0) {
                verdicts = Verdicts.accept(running.files());
                trial = null;
            }
        }
        var files = inputs.files();
        if (files.equals(verdicts().accepted())) {
            verdicts = Verdicts.accept(files);
            trial = null;
        } else if (verdicts().rejects(files)) {
            trial = null;
        } else if (trial == null || !trial.files().equals(files)) {
            begin(inputs.site(), files);
        }
    }

    private void begin(Site site, HostFiles files) throws IOException {
        var before = verdicts().accepted().compile(site);
        var after = files.compile(site);
        var logins = surroundings.logins(site).stream().filter(before::accepts).toList();
        var reachable = trial == null ? surroundings.reachable() : trial.reachable();
        if (!logins.isEmpty() && logins.stream().noneMatch(after::accepts)) {
            reject(
                    files,
                    "the rules would lock out every connected administrator: "
                            + logins.stream()
                                    .map(Login::toString)
                                    .distinct()
                                    .limit(3)
                                    .collect(Collectors.joining(", ")));
        } else if (after.table().isEmpty() || after.table().equals(before.table())) {
            verdicts = Verdicts.accept(files);
            trial = null;
        } else {
            trial = new Trial(
                    files,
                    reachable,
                    surroundings.now().plus(reachable.isEmpty() ? Duration.ZERO : surroundings.detectionTime()));
        }
    }

    private void reject(HostFiles files, String reason) throws IOException {
        verdicts = new Verdicts(verdicts().accepted(), files, reason);
        trial = null;
        surroundings.report(Occurrence.of(
                "firewall.reverted", Severity.ERROR, "the previous firewall rules stay in effect, because " + reason));
    }

    /** Returns whether the host's rules have changed. */
    private boolean load(Site site, HostFiles hostFiles) throws IOException, InterruptedException {
        var previous = stale ? null : loaded;
        if (previous != null
                && previous.site().equals(site)
                && previous.hostFiles().equals(hostFiles)) {
            return false;
        }
        var host = hostFiles.compile(site).table();
        boolean changed = !host.equals(previous == null ? "" : previous.host());
        if (previous == null || changed) {
            kernel.load(Compiler.delete(Compiler.HOST_TABLE) + host);
        }
        loaded = new Loaded(site, hostFiles, host);
        stale = false;
        return changed;
    }

    private void publish(HostFiles files, String failure) {
        var state = trial == null ? State.ACTIVE : State.VERIFYING;
        var reason = failure;
        if (!failure.isEmpty()) {
            state = State.FAILED;
            if (!failure.equals(outcome.reason())) {
                surroundings.report(
                        Occurrence.of("firewall.failed", Severity.ERROR, "cannot apply the firewall: " + failure));
            }
        } else if (verdicts != null && verdicts.rejects(files)) {
            state = State.REVERTED;
            reason = verdicts.reason();
        }
        outcome = new Outcome(state, files, filtersHost(), guests.filtered(), reason);
    }

    /** Returns whether the kernel has the rules of a guest for these inputs. */
    boolean filters(long guest, Inputs inputs) {
        return guests.filters(guest, inputs);
    }
}
