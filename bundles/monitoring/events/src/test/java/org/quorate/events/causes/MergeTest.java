package org.quorate.events.causes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.events.Event;
import org.quorate.events.Timeline;
import org.quorate.events.fixture.Log;

class MergeTest {
    private final Log n1 = new Log("n1");
    private final Log n2 = new Log("n2");

    private List<Event> merged() {
        var logs = Stream.of(n1, n2)
                .map(log -> log.events.stream()
                        .map(event -> new Timeline.Entry(event.time(), event))
                        .toList());
        return Merge.of(logs.toList()).stream().map(Timeline.Entry::event).toList();
    }

    @Test
    void unrelatedEventsAreOrderedByTimeAndEachNodeKeepsItsOrder() {
        var first = n1.add("a.a");
        var third = n1.skip(Duration.ofMinutes(2)).add("a.a");
        var fourth = n1.skip(Duration.ofHours(-1)).add("a.a");
        var second = n2.skip(Duration.ofMinutes(1)).add("a.a");
        assertThat(merged()).containsExactly(first, second, third, fourth);
    }

    @Test
    void aCausePrecedesItsEffect() {
        var cause = n1.add("a.a");
        var effect = n2.skip(Duration.ofDays(-1)).add("a.b", "cause", cause);
        assertThat(merged()).containsExactly(cause, effect);
    }

    @Test
    void aWrongClockDoesNotMoveAnEventIntoAnotherRing() {
        var before = n1.add("a.a");
        n1.ring(8);
        n2.skip(Duration.ofDays(-1)).ring(8);
        var after = n2.add("a.b");
        assertThat(merged()).containsSubsequence(before, after);
    }

    @Test
    void contradictoryRingsLoseNoEvent() {
        List.of(8, 12, 8).forEach(n1::ring);
        List.of(12, 8).forEach(n2::ring);
        assertThat(merged()).hasSize(5).containsSubsequence(n1.events).containsSubsequence(n2.events);
    }
}
