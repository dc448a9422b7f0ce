package org.quorate.guest.jobs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.guest.BackupSchedule.Status;
import org.quorate.guest.jobs.core.Progress;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Judges the guests of all nodes, so that the backups of a node that is down, or that runs an older release, are missed too. */
record BackupSurvey(String self, ClusterTree tree, JobHost host, Coverage coverage, ProgressStore store) {
    private static final int MAX_NAMED_GUESTS = 20;

    private record Entry(Coverage.Job job, Coverage.Guest guest, Progress progress, boolean online, boolean overdue) {
        boolean hasFailed() {
            return !progress.result().error().isEmpty();
        }

        Status status() {
            var result = progress.result();
            return new Status(
                    job.id(),
                    guest.id(),
                    guest.node(),
                    state(),
                    time(result.lastSuccess()),
                    time(result.lastTry()),
                    Optional.of(result.error()).filter(_ -> hasFailed()));
        }

        private String state() {
            if (progress.isQueued() && online) {
                return progress.starts() > 0 ? "running" : "queued";
            }
            if (hasFailed() || overdue) {
                return hasFailed() ? "failed" : "overdue";
            }
            return progress.result().lastSuccess() == 0 ? "new" : "ok";
        }
    }

    List<Status> status(long now) throws TreeException {
        return entries(coverage.jobs(), coverage.guests(), now).stream()
                .map(Entry::status)
                .toList();
    }

    private List<Entry> entries(Coverage.Jobs jobs, List<Coverage.Guest> guests, long now) throws TreeException {
        var entries = new ArrayList<Entry>();
        var online = new HashMap<String, Boolean>();
        var foreign = new HashMap<String, Boolean>();
        long changed = coverage.changed();
        for (var guest : guests) {
            var covering =
                    jobs.all().stream().filter(job -> jobs.covers(job, guest)).toList();
            if (covering.isEmpty() || foreign.computeIfAbsent(guest.node(), host::leavesJobsToOthers)) {
                continue;
            }
            var known = store.read(guest.id());
            boolean up = online.computeIfAbsent(guest.node(), host::isOnline);
            // Unless the guest's node has recorded it, the job has covered the guest at least since this time.
            long since = Math.max(changed, guest.changed());
            for (var job : covering) {
                var progress = known.getOrDefault(job.id(), Progress.initial(job.times(), since))
                        .following(job.times(), since);
                entries.add(new Entry(job, guest, progress, up, progress.isOverdue(job.times(), up, now)));
            }
        }
        return entries;
    }

    /** Reports the enabled jobs. Without quorum, this node cannot know what the others have done. */
    List<Finding> findings(long now) throws TreeException {
        var jobs = coverage.jobs();
        var all = coverage.guests();
        var ids = all.stream().map(Coverage.Guest::id).collect(Collectors.toSet());
        boolean quorate = tree.status().quorate();
        var judged = all.stream()
                .filter(guest -> quorate || guest.node().equals(self))
                .toList();
        var byJob = entries(jobs, judged, now).stream()
                .filter(entry -> entry.hasFailed() || entry.overdue())
                .collect(Collectors.groupingBy(entry -> entry.job().id()));
        var findings = new ArrayList<Finding>();
        for (var job : jobs.all()) {
            if (job.definition().isEnabled()) {
                checkDefinition(job, jobs, ids, now, findings);
                checkGuests(job, byJob.getOrDefault(job.id(), List.of()), findings);
            }
        }
        return findings;
    }

    private void checkDefinition(
            Coverage.Job job, Coverage.Jobs jobs, Set<Long> guests, long now, List<Finding> findings) {
        var remedy = "correct the job with 'quorate backup-job set " + job.id() + "', or in " + JobsConfig.FILE;
        job.problem().ifPresent(problem -> findings.add(warning(job, "cannot run: " + problem, remedy)));
        if (job.times().hasEnded(now)) {
            findings.add(warning(job, "never runs: its schedule has no future time", remedy));
        }
        var unapplied = job.definition().unappliedKeys();
        if (!unapplied.isEmpty()) {
            boolean unknown = !JobsConfig.KEYS.keys().containsAll(unapplied);
            findings.add(warning(
                    job,
                    "has keys without effect: " + String.join(", ", unapplied)
                            + (unknown ? "; it prunes nothing while it has an unknown key" : ""),
                    "run 'quorate backup-job set " + job.id() + " --delete " + String.join(",", unapplied) + "'"));
        }
        var selection = job.selection();
        var missing = new ArrayList<String>();
        selection.node().filter(node -> !tree.has("nodes/" + node)).ifPresent(node -> missing.add("node " + node));
        selection.pool().filter(pool -> !jobs.pools().contains(pool)).ifPresent(pool -> missing.add("pool " + pool));
        var unknownGuests = selection.listed().stream()
                .filter(id -> !selection.all() && !guests.contains(id))
                .sorted()
                .toList();
        if (!unknownGuests.isEmpty()) {
            missing.add(names(unknownGuests));
        }
        if (!missing.isEmpty()) {
            findings.add(warning(job, "selects what does not exist: " + String.join("; ", missing), remedy));
        }
    }

    private static void checkGuests(Coverage.Job job, List<Entry> entries, List<Finding> findings) {
        var again = "run 'quorate backup-job run " + job.id() + "'";
        var failed = entries.stream().filter(Entry::hasFailed).toList();
        if (!failed.isEmpty()) {
            findings.add(warning(
                    job,
                    "failed for " + namesOf(failed) + ": "
                            + failed.getFirst().progress().result().error(),
                    "check 'quorate backup-job status " + job.id() + "', remove the cause, and " + again));
        }
        var overdue = entries.stream().filter(entry -> !entry.hasFailed()).toList();
        if (!overdue.isEmpty()) {
            var nodes = overdue.stream()
                    .map(entry -> entry.guest().node())
                    .distinct()
                    .sorted();
            findings.add(warning(
                    job,
                    "is overdue for " + namesOf(overdue) + " on " + nodes.collect(Collectors.joining(", ")),
                    "check that the node is online and quorate, runs release 0.4.0 or later, and finishes the job in"
                            + " time; then " + again));
        }
    }

    private static String namesOf(List<Entry> entries) {
        return names(entries.stream().map(entry -> entry.guest().id()).toList());
    }

    private static String names(List<Long> guests) {
        int others = guests.size() - MAX_NAMED_GUESTS;
        return (guests.size() == 1 ? "guest " : "guests ")
                + guests.stream().limit(MAX_NAMED_GUESTS).map(String::valueOf).collect(Collectors.joining(", "))
                + (others > 0 ? " and " + others + " more" : "");
    }

    private static Finding warning(Coverage.Job job, String problem, String remedy) {
        return Finding.ofCluster(Severity.WARNING, "backup job " + job.id() + " " + problem, remedy);
    }

    private static Optional<Instant> time(long seconds) {
        return seconds == 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(seconds));
    }
}
