package org.quorate.transport.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.link.Drop;
import org.quorate.link.LinkReport;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.spi.transport.TransportSettings;

/** Finds the nodes with another key in the counters of the links. Only {@link #failures} is thread safe. */
final class KeyMismatches {
    /** A mismatch is over after this time without a failure. */
    static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(15);

    static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Polls with new failures before a mismatch is assumed; a few packets in flight during a change are normal. */
    private static final int MIN_POLLS = 2;

    private static final class History {
        long counted;
        long total;
        int polls;
        long lastFailure;
        long nextWarning;

        History(long now) {
            nextWarning = now;
        }
    }

    private final Map<Integer, History> histories = new HashMap<>();
    private final Consumer<String> warn;
    private volatile List<AuthenticationFailures> failures = List.of();

    KeyMismatches(Consumer<String> warn) {
        this.warn = warn;
    }

    List<AuthenticationFailures> failures() {
        return failures;
    }

    /** Compares the counters with those of the previous poll, about a second earlier. */
    void poll(List<TransportSettings.Node> nodes, List<LinkReport> links, long now) {
        var counts = new HashMap<Integer, Long>();
        for (var link : links) {
            var count = link.dropped().get(Drop.UNAUTHENTICATED);
            if (count != null) {
                counts.merge(link.nodeId(), count, Long::sum);
            }
        }
        var found = new ArrayList<AuthenticationFailures>();
        for (var node : nodes) {
            if (counts.containsKey(node.nodeId()) || histories.containsKey(node.nodeId())) {
                boolean understood =
                        links.stream().anyMatch(link -> link.nodeId() == node.nodeId() && (link.up() || link.heard()));
                found.add(judge(node, counts.getOrDefault(node.nodeId(), 0L), understood, now));
            }
        }
        failures = List.copyOf(found);
    }

    private AuthenticationFailures judge(TransportSettings.Node node, long count, boolean understood, long now) {
        var history = histories.computeIfAbsent(node.nodeId(), _ -> new History(now));
        if (count > history.counted) {
            history.total += count - history.counted;
            history.lastFailure = now;
            history.polls++;
        }
        history.counted = count; // falls when a link is removed
        if (understood || now - history.lastFailure >= QUIET_NANOS) {
            history.polls = 0;
        }
        var result = new AuthenticationFailures(node.nodeId(), node.name(), history.total, history.polls >= MIN_POLLS);
        if (result.keyMismatch() && now - history.nextWarning >= 0) {
            history.nextWarning = now + REPEAT_NANOS;
            warn.accept(result.problem() + "; " + AuthenticationFailures.REMEDY);
        }
        return result;
    }
}
