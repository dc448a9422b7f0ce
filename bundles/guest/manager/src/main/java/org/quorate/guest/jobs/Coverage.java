package org.quorate.guest.jobs;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.guest.jobs.core.Timetable;
import org.quorate.pve.formats.CalendarEvent;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestSelection;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.pve.view.ClusterView;
import org.quorate.pve.view.GuestEntry;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

/** Reads the jobs and the guests that they cover from this node's replica.  Thread safe. */
final class Coverage {
    static final Pattern GUEST_ID = Pattern.compile("[1-9][0-9]{0,8}");

    private static final long MAX_ID = 999_999_999;

    /**
     * A job of {@code jobs.cfg}.
     *
     * @param problem why it cannot run
     */
    record Job(JobsConfig.Job definition, GuestSelection selection, Timetable times, Optional<String> problem) {
        String id() {
            return definition.id();
        }
    }

    /**
     * A guest of any node.
     *
     * @param changed when its configuration was last written, in seconds since the epoch
     */
    record Guest(long id, GuestType type, String node, long changed) {}

    /** The jobs, and the pools if a job needs them. */
    record Jobs(String digest, List<Job> all, Map<Long, String> poolOfGuest, Set<String> pools) {
        Optional<Job> find(String id) {
            return all.stream().filter(job -> job.id().equals(id)).findFirst();
        }

        boolean covers(Job job, Guest guest) {
            return job.selection().includes(guest.id(), guest.node(), Optional.ofNullable(poolOfGuest.get(guest.id())));
        }
    }

    private final ClusterTree tree;
    private final ZoneId zone;
    private Jobs jobs = new Jobs("", List.of(), Map.of(), Set.of());

    Coverage(ClusterTree tree, ZoneId zone) {
        this.tree = tree;
        this.zone = zone;
    }

    synchronized Jobs jobs() throws TreeException {
        var view = ClusterView.of(tree);
        var config = view.jobs();
        if (!config.digest().equals(jobs.digest())) {
            var all = config.jobs().stream().map(this::compile).toList();
            jobs = new Jobs(config.digest(), all, jobs.poolOfGuest(), jobs.pools());
        }
        if (jobs.all().stream().anyMatch(job -> job.selection().pool().isPresent())) {
            var pools = view.pools();
            jobs = new Jobs(
                    jobs.digest(), jobs.all(), pools.byGuest(), pools.byName().keySet());
        }
        return jobs;
    }

    private Job compile(JobsConfig.Job job) {
        var problem = job.problem();
        var times = Timetable.none();
        if (problem.isEmpty() && job.isEnabled()) {
            try {
                var event = CalendarEvent.parse(job.schedule());
                times = new Timetable(
                        job.schedule(),
                        job.section().isSet("repeat-missed"),
                        time -> event.next(Instant.ofEpochSecond(time), zone)
                                .map(Instant::getEpochSecond)
                                .orElse(Timetable.NEVER));
            } catch (FormatException e) {
                problem = Optional.of("schedule " + e.getMessage());
            }
        }
        return new Job(job, job.selection(), times, problem);
    }

    /** Returns when {@code jobs.cfg} was last written, in seconds since the epoch. */
    long changed() throws TreeException {
        return tree.has(JobsConfig.FILE) ? modified(tree.entry(JobsConfig.FILE)) : 0;
    }

    /** Lists the guests of all nodes by ascending ID. */
    List<Guest> guests() {
        return describe(ClusterView.of(tree).guests().all());
    }

    List<Guest> guestsOf(String node) {
        return describe(ClusterView.of(tree).guests().on(node));
    }

    private static List<Guest> describe(List<GuestEntry> files) {
        return files.stream()
                .filter(file -> file.id() <= MAX_ID)
                .map(file -> new Guest(
                        file.id(),
                        file.type(),
                        file.node(),
                        Integer.toUnsignedLong(file.file().mtimeSeconds())))
                .toList();
    }

    /** Returns whether a guest is still on its node. */
    boolean isInPlace(Guest guest) {
        return tree.has(guest.type().path(guest.node(), guest.id()));
    }

    static List<TreeEntry> children(ClusterTree tree, String directory) {
        try {
            return tree.list(tree.entry(directory).inode());
        } catch (TreeException _) {
            return List.of();
        }
    }

    private static long modified(TreeEntry entry) {
        return Integer.toUnsignedLong(entry.mtimeSeconds());
    }
}
