package org.quorate.events.timeline;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.events.Event;
import org.quorate.events.EventCursor;
import org.quorate.events.EventQuery;
import org.quorate.events.Timeline;
import org.quorate.events.causes.Causes;
import org.quorate.events.causes.Merge;
import org.quorate.events.store.Selection;

/**
 * Builds one timeline in three rounds: it measures the clocks, fetches the selected events, and fetches the events around them that may be
 * their causes. Each round asks all nodes in parallel.
 */
public final class Collector {
    /** Causes are searched this long before and after the selected events. */
    private static final Duration MARGIN = Duration.ofHours(1);

    static final Instant LATEST = Instant.parse("9999-01-01T00:00:00Z");

    private final Duration timeout;
    private final List<Node> nodes;

    private static final class Node {
        final EventSource source;
        Duration offset = Duration.ZERO;
        Selection selected = Selection.EMPTY;
        Selection context = Selection.EMPTY;
        String failure = "";

        Node(EventSource source) {
            this.source = source;
        }
    }

    private Collector(List<? extends EventSource> sources, Duration timeout) {
        this.timeout = timeout;
        this.nodes = sources.stream()
                .sorted(Comparator.comparing(EventSource::node))
                .map(Node::new)
                .toList();
    }

    /**
     * Returns the timeline of the sources that answer.
     *
     * @param timeout for each round
     */
    public static Timeline collect(List<? extends EventSource> sources, EventQuery query, Duration timeout)
            throws InterruptedException {
        var collector = new Collector(sources, timeout);
        collector.measureClocks();
        collector.round(
                node -> node.source.select(shifted(query, node.offset)), (node, events) -> node.selected = events);
        collector.fetchContext();
        return collector.merge(query.limit());
    }

    /** Some events, and the position after them. */
    record Page(Timeline timeline, EventCursor next) {}

    /** Returns the next events of the sources that answer. The others keep their positions. */
    static Page after(List<EventSource> sources, EventCursor cursor, Set<String> types, Duration timeout)
            throws InterruptedException {
        var wanted = new EventQuery(Instant.EPOCH, LATEST, Set.of(), types, EventQuery.MAX_LIMIT);
        var positions = new HashMap<>(cursor.positions());
        var collector = new Collector(sources, timeout);
        collector.measureClocks();
        collector.round(node -> node.source.after(position(cursor, node)), (node, reply) -> {
            long position = position(cursor, node);
            var unread = reply.events().stream()
                    .filter(event -> event.clock() > position)
                    .toList();
            positions.put(
                    node.source.node(),
                    unread.isEmpty() ? position : unread.getLast().clock());
            node.selected = new Selection(
                    unread.stream().filter(wanted::hasNodeAndType).toList(), reply.truncated(), reply.damaged());
        });
        collector.fetchContext();
        return new Page(collector.merge(Integer.MAX_VALUE), new EventCursor(cursor.start(), positions));
    }

    private static long position(EventCursor cursor, Node node) {
        return cursor.positions()
                .getOrDefault(
                        node.source.node(), shifted(cursor.start(), node.offset).toEpochMilli() * 1000 - 1);
    }

    private void measureClocks() throws InterruptedException {
        round(node -> node.source.offset(), (node, offset) -> node.offset = offset);
    }

    private void fetchContext() throws InterruptedException {
        var times = nodes.stream()
                .flatMap(node -> node.selected.events().stream()
                        .map(event -> event.time().minus(node.offset)))
                .sorted()
                .toList();
        if (!times.isEmpty()) {
            var around = new EventQuery(
                    times.getFirst().minus(MARGIN),
                    times.getLast().plus(MARGIN),
                    Set.of(),
                    Causes.TYPES,
                    EventQuery.MAX_LIMIT);
            round(node -> node.source.select(shifted(around, node.offset)), (node, events) -> node.context = events);
        }
    }

    private static EventQuery shifted(EventQuery query, Duration offset) {
        return new EventQuery(
                shifted(query.since(), offset),
                shifted(query.until(), offset),
                query.nodes(),
                query.types(),
                query.limit());
    }

    /** Keeps an open end of a period open. */
    private static Instant shifted(Instant time, Duration offset) {
        if (!time.isAfter(Instant.EPOCH)) {
            return Instant.EPOCH;
        }
        var shifted = time.isBefore(LATEST) ? time.plus(offset) : LATEST;
        return shifted.isBefore(Instant.EPOCH) ? Instant.EPOCH : shifted.isAfter(LATEST) ? LATEST : shifted;
    }

    private <T> void round(Function<Node, CompletableFuture<T>> request, BiConsumer<Node, T> reply)
            throws InterruptedException {
        var pending = new LinkedHashMap<Node, CompletableFuture<T>>();
        nodes.stream()
                .filter(node -> node.failure.isEmpty())
                .forEach(node ->
                        pending.put(node, request.apply(node).orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)));
        for (var each : pending.entrySet()) {
            try {
                reply.accept(each.getKey(), each.getValue().get());
            } catch (ExecutionException e) {
                var cause = Objects.requireNonNullElse(e.getCause(), e);
                each.getKey().failure = cause instanceof TimeoutException
                        ? "no reply within " + timeout.toSeconds() + " s"
                        : String.valueOf(cause.getMessage());
            }
        }
    }

    private Timeline merge(int limit) {
        var logs = new LinkedHashMap<Node, List<Event>>();
        var selected = new HashSet<String>();
        for (var node : nodes) {
            var events = new TreeMap<Long, Event>();
            Stream.of(node.selected, node.context)
                    .forEach(part -> part.events().forEach(event -> events.put(event.clock(), event)));
            node.selected.events().forEach(event -> selected.add(event.id()));
            logs.put(node, List.copyOf(events.values()));
        }
        // Only the context is free of gaps, in which a condition might have ended unnoticed.
        var causes = Causes.of(nodes.stream().map(node -> node.context.events()).toList());
        var merged = Merge.of(nodes.stream()
                .map(node -> logs.getOrDefault(node, List.of()).stream()
                        .map(event -> entry(event, node.offset, causes))
                        .toList())
                .toList());
        var entries = merged.stream()
                .filter(entry -> selected.contains(entry.event().id()))
                .toList();
        boolean truncated = entries.size() > limit || nodes.stream().anyMatch(node -> node.selected.truncated());
        entries = entries.subList(Math.max(0, entries.size() - limit), entries.size());
        return new Timeline(
                entries,
                causesOf(entries, merged),
                nodes.stream().map(Collector::source).toList(),
                truncated);
    }

    private static Timeline.Entry entry(Event event, Duration offset, Map<String, String> causes) {
        var what = event.what()
                .withCause(causes.getOrDefault(event.id(), event.what().cause()));
        return new Timeline.Entry(
                event.time().minus(offset),
                new Event(event.id(), event.time(), event.clock(), event.view(), event.node(), what));
    }

    private static List<Timeline.Entry> causesOf(List<Timeline.Entry> entries, List<Timeline.Entry> all) {
        var shown = entries.stream().map(entry -> entry.event().id()).collect(Collectors.toSet());
        var needed = new HashSet<>(shown);
        var causes = new ArrayList<Timeline.Entry>();
        for (var entry : all.reversed()) {
            if (needed.contains(entry.event().id())) {
                needed.add(entry.event().what().cause());
                if (!shown.contains(entry.event().id())) {
                    causes.add(entry);
                }
            }
        }
        return causes.reversed();
    }

    private static Timeline.Source source(Node node) {
        boolean answered = node.failure.isEmpty() || !node.selected.events().isEmpty();
        int damaged = Math.max(node.selected.damaged(), node.context.damaged());
        var problem = node.failure.isEmpty() && damaged > 0
                ? "damaged lines in its event log were skipped: " + damaged
                : node.failure;
        return new Timeline.Source(node.source.node(), answered, node.offset, problem);
    }
}
