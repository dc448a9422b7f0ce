package org.quorate.events.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.events.Event;
import org.quorate.events.EventCursor;
import org.quorate.events.EventQuery;
import org.quorate.events.Timeline;
import org.quorate.events.fixture.Log;
import org.quorate.events.store.EventFiles;
import org.quorate.events.store.Selection;

@Timeout(60)
class FeedTest {
    private static final EventCursor BEGINNING = EventCursor.since(Instant.EPOCH);

    private final Changes changes = new Changes();
    private final List<EventSource> sources = new CopyOnWriteArrayList<>();
    private final AtomicInteger reads = new AtomicInteger();

    @TempDir
    Path directory;

    private LocalSource source(String node, List<Event> unwritten) {
        return new LocalSource(node, new EventFiles(directory.resolve(node)), () -> List.copyOf(unwritten), read -> {
            reads.incrementAndGet();
            read.run();
        });
    }

    private Feed feed(EventCursor cursor, String... types) {
        return new Feed(
                () -> sources, changes, EventCursor.parse(cursor.toString()), Set.of(types), Duration.ofSeconds(30));
    }

    private static List<String> ids(Timeline page) {
        return page.entries().stream().map(entry -> entry.event().id()).toList();
    }

    @Test
    void aSuccessorGetsEachEventOnceDespiteAnAbsentNodeAndAClockThatWasSetBack() throws Exception {
        var n1 = new Log("n1");
        var n2 = new Log("n 2");
        n2.add("acme.early");
        IntStream.range(0, 1100).forEach(_ -> n1.add("acme.tick"));
        var first = source("n1", n1.events);
        first.files().append(n1.events.subList(0, 600));
        sources.addAll(List.of(first, EventSource.unavailable("n 2", "it is offline")));
        var leader = feed(BEGINNING);
        var seen = new ArrayList<>(ids(leader.next(Duration.ZERO)));
        assertThat(seen).hasSize(1000);

        n1.skip(Duration.ofDays(-1)).add("acme.late");
        sources.set(1, source("n 2", n2.events));
        var successor = feed(leader.cursor());
        seen.addAll(ids(successor.next(Duration.ZERO)));

        assertThat(seen).hasSize(1102).doesNotHaveDuplicates();
        assertThat(feed(successor.cursor()).next(Duration.ZERO).entries()).isEmpty();
    }

    @Test
    void anIdleFeedReadsNothingAndASignalBringsTheEventWithItsEarlierCause() throws Exception {
        var log = new Log("n1");
        var lost = log.add("member.lost", "peer", "n3");
        sources.add(source("n1", log.events));
        var feed = feed(BEGINNING, "fence");
        assertThat(feed.next(Duration.ZERO).entries()).isEmpty();
        feed.next(Duration.ZERO);
        reads.set(0);
        var started = log.add("fence.started", "target", "n3");
        feed.next(Duration.ZERO);
        assertThat(reads).hasValue(0);

        changes.signal();
        var page = feed.next(ChronoUnit.FOREVER.getDuration());

        assertThat(ids(page)).containsExactly(started.id());
        assertThat(page.causes()).extracting(Timeline.Entry::event).containsExactly(lost);
    }

    @Test
    void deletedEventsAreReportedOnce() throws Exception {
        var log = new Log("n1");
        log.add("acme.deleted");
        var source = source("n1", List.of());
        source.files().append(List.of(log.add("acme.kept")));
        var file = source.files().directory().resolve("events-00000001.jsonl");
        Files.move(file, file.resolveSibling("events-00000002.jsonl"));
        sources.add(source);
        var feed = feed(BEGINNING);

        assertThat(feed.next(Duration.ZERO).truncated()).isTrue();
        assertThat(feed.next(Duration.ZERO).truncated()).isFalse();
    }

    @Test
    void aNodeThatSelectsOnlyByTimeRepeatsNothing() throws Exception {
        record Released(String node, Log log, CompletableFuture<Duration> offset) implements EventSource {
            @Override
            public CompletableFuture<Selection> select(EventQuery query) {
                return CompletableFuture.completedFuture(Selection.EMPTY.after(log.events, query));
            }
        }
        var log = new Log("n1");
        sources.add(new Released("n1", log, CompletableFuture.completedFuture(Duration.ZERO)));
        var feed = feed(BEGINNING);
        for (int round = 0; round < 2; round++) {
            var event = log.add("acme.tick");
            assertThat(ids(feed.next(Duration.ZERO))).containsExactly(event.id());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "yesterday", "1970-01-01T00:00:00Z n1", "1970-01-01T00:00:00Z n1=x"})
    void aMalformedCursorIsRefused(String text) {
        assertThatThrownBy(() -> EventCursor.parse(text)).hasMessageContaining("is not an event cursor");
    }
}
