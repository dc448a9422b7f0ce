package org.quorate.guest.jobs;

import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.input.Excerpt;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.pve.view.ClusterView;
import org.quorate.tree.Author;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Records how a backup has ended: as an event, and in the progress of the jobs that it counts for. Thread safe. */
public final class Outcomes {
    private static final int MAX_ERROR_CHARS = 300;

    private final ClusterTree tree;
    private final ProgressStore store;
    private final Consumer<Occurrence> events;
    private final InstantSource clock;

    /** Creates the recorder. */
    public Outcomes(ClusterTree tree, Consumer<Occurrence> events, InstantSource clock) {
        this.tree = tree;
        this.events = events;
        this.clock = clock;
        store = new ProgressStore(tree);
    }

    /**
     * Records a backup that an operator has started. It counts for the guest's jobs with the same target.
     *
     * @param job the parameter {@code job-id}; may be empty
     * @param target the storage ID or directory
     */
    public void manual(long guest, String job, String target, Optional<String> error)
            throws TreeException, InterruptedException {
        var jobs = ClusterView.of(tree).jobs().jobs().stream()
                .filter(each -> each.target().equals(target))
                .map(JobsConfig.Job::id)
                .collect(Collectors.toSet());
        announce(guest, job, error);
        record(guest, error, jobs::contains, false);
    }

    /** Records the queued backup of a job. If the write fails, the backup is repeated, so there is no event. */
    void scheduled(long guest, String job, Optional<String> error) throws TreeException, InterruptedException {
        record(guest, error, job::equals, true);
        announce(guest, job, error);
    }

    private static String excerpt(String error) {
        return Excerpt.of(error.isBlank() ? "unknown error" : error.strip(), MAX_ERROR_CHARS);
    }

    private void announce(long guest, String job, Optional<String> error) {
        error.map(Outcomes::excerpt)
                .ifPresent(reason -> events.accept(
                        Occurrence.of("backup.failed", Severity.WARNING, "the backup of guest " + guest + " failed")
                                .withReason(reason)
                                .withActor(Author.current().map(Author::user).orElse(""))
                                .with("guest", guest)
                                .with("job", job)));
    }

    private void record(long guest, Optional<String> error, Predicate<String> counts, boolean wasQueued)
            throws TreeException, InterruptedException {
        var text = error.map(Outcomes::excerpt);
        long now = clock.instant().getEpochSecond();
        store.update(
                guest,
                jobs -> jobs.replaceAll((id, progress) -> counts.test(id)
                        ? (wasQueued ? progress.dequeued(now) : progress).ended(text.orElse(""), now)
                        : progress));
    }
}
