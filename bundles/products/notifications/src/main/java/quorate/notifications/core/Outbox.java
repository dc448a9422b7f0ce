package quorate.notifications.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.events.Severity;

/** The queue of one target, with its retries and its rate limit. */
public final class Outbox {
    private static final int MAX_QUEUED = 20;
    private static final long FIRST_RETRY = 5_000;
    private static final long MAX_RETRY = Duration.ofMinutes(5).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final String SUMMARY = "summary";

    private final List<Notification> queue = new ArrayList<>();
    private final List<Long> admitted = new ArrayList<>();
    private Excerpt heldTitles = new Excerpt();
    private Severity heldSeverity = Severity.INFO;
    private int held;
    private long lastAdded;
    private String problem = "";

    // A new leader tries at once.
    private transient boolean sending;
    private transient long attempted;
    private transient long backoff;

    Outbox() {}

    /**
     * Queues a message, or only its title if a limit is reached.
     *
     * @param space whether the queues of all targets together may still grow; an empty queue always may
     */
    void add(Notification message, boolean space, Policy policy, long now) {
        lastAdded = now;
        summarize(policy, now);
        if ((queue.isEmpty() || (space && queue.size() < MAX_QUEUED)) && admit(policy, now)) {
            queue.add(new Notification(
                    message.id(), message.time(), message.title(), message.text(), List.of(message.topic())));
        } else {
            hold(message);
        }
    }

    private boolean admit(Policy policy, long now) {
        admitted.removeIf(time -> Policy.elapsed(policy.window(), time, now));
        return admitted.size() < policy.messages() && admitted.add(now);
    }

    private void hold(Notification message) {
        held++;
        heldTitles.add(Excerpt.time(message.time()) + "  " + message.topic().level() + ": " + message.title());
        heldSeverity = Collections.max(List.of(heldSeverity, message.topic().severity()));
    }

    /** While a target fails, the titles accumulate for one summary. */
    private void summarize(Policy policy, long now) {
        if (held > 0 && (queue.isEmpty() || problem.isEmpty()) && queue.size() < MAX_QUEUED && admit(policy, now)) {
            var text =
                    "These notifications exceeded the limit of " + policy.messages() + " in " + policy.window() / 1000
                            + " s, or the target did not accept them in time:\n" + heldTitles
                            + "\nFor details, run 'quorate timeline' and 'quorate doctor'.\n";
            var title = held + (held == 1 ? " notification was" : " notifications were") + " held back";
            queue.add(Notification.of(now + text, now, title, text, List.of(new Topic(SUMMARY, heldSeverity, "", ""))));
            held = 0;
            heldTitles = new Excerpt();
            heldSeverity = Severity.INFO;
        }
    }

    /** Returns the message to send now. No other is returned until {@link #finished} is called. */
    Optional<Notification> start(Policy policy, long now) {
        summarize(policy, now);
        if (sending || queue.isEmpty() || !Policy.elapsed(backoff, attempted, now)) {
            return Optional.empty();
        }
        sending = true;
        return Optional.of(queue.getFirst());
    }

    /** A rejected message goes behind the others, and after a day into the summary. */
    void finished(Outcome outcome, long now) {
        sending = false;
        attempted = now;
        problem = outcome.problem();
        backoff = outcome.kind() == Outcome.Kind.DELIVERED ? 0 : Math.clamp(2 * backoff, FIRST_RETRY, MAX_RETRY);
        switch (outcome.kind()) {
            case DELIVERED -> queue.removeFirst();
            case REJECTED -> {
                var message = queue.removeFirst();
                if (Policy.elapsed(DAY, message.time(), now)
                        && !message.topic().type().equals(SUMMARY)) {
                    hold(message);
                } else {
                    queue.add(message);
                }
            }
            case FAILED -> {}
        }
    }

    /** Ends the wait for a retry, because the configuration has changed. */
    void reconfigured() {
        backoff = 0;
        problem = queue.isEmpty() ? "" : problem;
    }

    boolean isStale(long now) {
        return !sending && Policy.elapsed(7 * DAY, lastAdded, now);
    }

    int chars() {
        return queue.stream()
                .mapToInt(message -> message.title().length() + message.text().length())
                .sum();
    }

    /** Returns the number of messages that await delivery. */
    public int queued() {
        return queue.size();
    }

    /** Returns the number of messages that the next summary lists. */
    public int held() {
        return held;
    }

    /** Returns the problem of the last attempt; empty if it had none. */
    public String problem() {
        return problem;
    }
}
