package org.quorate.events.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.quorate.events.EventQuery;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.events.Timeline;
import org.quorate.events.fixture.Log;
import org.quorate.events.store.EventCodec;
import org.quorate.events.store.Selection;

class TimelineTest {
    private record Fake(String node, Log log, CompletableFuture<Duration> offset) implements EventSource {
        Fake(String node, Log log, Duration offset) {
            this(node, log, CompletableFuture.completedFuture(offset));
        }

        @Override
        public CompletableFuture<Selection> select(EventQuery query) {
            return CompletableFuture.completedFuture(Selection.EMPTY.after(log.events, query));
        }
    }

    private static EventQuery query(String since, String types, int limit) {
        return new QueryOptions(since, "", "", types, limit).query(Log.START.plusSeconds(60), ZoneOffset.ofHours(1));
    }

    @Test
    void aFilteredTimelineKeepsItsCausesCorrectsClocksAndNamesMissingNodes() throws InterruptedException {
        var ahead = Duration.ofHours(3);
        var n1 = new Log("n1");
        n1.add("member.lost", "peer", "n3");
        n1.add("fence.confirmed", "target", "n3", "evidence", "watchdog", "proof", 7);
        var n2 = new Log("n2").skip(ahead);
        n2.add("ha.moved");
        n2.skip(Duration.ofSeconds(40))
                .record(Occurrence.of("ha.recovered", Severity.WARNING, "a\u001b[2J")
                        .with("from", "n3")
                        .with("proof", 7));
        var sources = List.of(
                new Fake("n2", n2, ahead),
                new Fake("n1", n1, Duration.ZERO),
                EventSource.unavailable("n3", "it is offline"),
                new Fake("n4", n1, new CompletableFuture<>()));

        var timeline = Collector.collect(sources, query("30s", "ha", 10), Duration.ofMillis(1));

        assertThat(TimelineText.of(timeline, Set.of("ha"), ZoneOffset.UTC)).isEqualTo("""
                TIME                     NODE  SEVERITY  EVENT         MESSAGE
                2026-03-01 03:00:42.000  n2    warning   ha.recovered  a?[2J

                Chain of causes:
                2026-03-01 03:00:01.000  member.lost on n1: member.lost
                2026-03-01 03:00:02.000  -> fence.confirmed on n1: fence.confirmed
                2026-03-01 03:00:42.000    -> ha.recovered on n2: a?[2J

                The clock of n2 is 10800 s ahead; its times are corrected by that amount.
                No events from n3: it is offline.
                No events from n4: no reply within 0 s.
                """);
        assertThat(EventCodec.json(TimelineJson.of(timeline)))
                .contains("\"ts\":\"2026-03-01T06:00:42Z\"", "\"cause\":\"n1-1\"");
    }

    @Test
    void theLimitAppliesToAllNodesTogether() throws InterruptedException {
        var n1 = new Log("n1");
        var n2 = new Log("n2");
        n1.add("a.a");
        var newest = n2.skip(Duration.ofSeconds(5)).add("a.a");
        var timeline = Collector.collect(
                List.of(new Fake("n1", n1, Duration.ZERO), new Fake("n2", n2, Duration.ZERO)),
                query("", "", 1),
                Duration.ofSeconds(1));
        assertThat(timeline.entries()).extracting(Timeline.Entry::event).containsExactly(newest);
        assertThat(timeline.truncated()).isTrue();
    }

    @Test
    void timesAreAgesOrDatesInTheLocalZone() {
        for (var text : List.of("1m", "2026-03-01 04:00", "2026-03-01T03:00:00Z", "2026-03-01T05:00+02:00")) {
            assertThat(query(text, "", 1).since()).as(text).isEqualTo(Log.START);
        }
        assertThat(query("2026-03-01", "", 1).since()).isEqualTo("2026-02-28T23:00:00Z");
    }

    @Test
    void invalidOptionsAreNamed() {
        for (var text : List.of("yesterday", "5", "-5m", "2026-02-30", "99999999999999999999d")) {
            assertThatThrownBy(() -> query(text, "", 1))
                    .hasMessageStartingWith("--since: '" + text + "' is not a time");
        }
        assertThatThrownBy(() -> query("", "fence.*", 1)).hasMessageContaining("is not an event type");
        assertThatThrownBy(() -> query("", "", 0)).hasMessageContaining("between 1 and 10000");
    }

    @Test
    void anUnknownTypeIsNotedUnlessAPluginRecordedIt() throws InterruptedException {
        assertThat(textFor("quorom"))
                .contains("No events match.", "'quorom' is not a known", "fence, ha,", "quorum,", "Plugins may")
                .doesNotContain("duration");
        assertThat(textFor("quorum.lots,backup"))
                .contains("Known types: quorum.disk, quorum.gained, quorum.lost.")
                .doesNotContain("'backup'");
        assertThat(textFor("quorum,fence.failed")).isEqualTo("No events match.\n");
    }

    private static String textFor(String types) throws InterruptedException {
        var log = new Log("n1");
        log.add("backup.done");
        var query = query("", types, 10);
        var timeline = Collector.collect(List.of(new Fake("n1", log, Duration.ZERO)), query, Duration.ofSeconds(1));
        return TimelineText.of(timeline, query.types(), ZoneOffset.UTC);
    }
}
