package org.quorate.events.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.events.EventQuery;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.events.fixture.Log;

class EventFilesTest {
    private static final EventQuery ALL = EventQuery.newest(EventQuery.MAX_LIMIT);

    @TempDir
    Path directory;

    private final Log log = new Log("n1");

    private void damage(EventFiles files, String text) throws IOException {
        Files.writeString(files.directory().resolve("events-00000001.jsonl"), text, StandardOpenOption.APPEND);
    }

    @Test
    void textAndTypesSurvive() throws IOException {
        log.record(Occurrence.of("a.b", Severity.ERROR, "two\nlines \"ü\" \u2028")
                .withActor("x@y")
                .withReason("\\")
                .withCause("c")
                .with("n", Long.MIN_VALUE)
                .with("flag", true)
                .with("text", "7"));
        new EventFiles(directory).append(log.events);
        assertThat(new EventFiles(directory).read(ALL, List.of())).isEqualTo(new Selection(log.events, false, 0));
    }

    @Test
    void aTornLastLineIsIgnoredAndThenReplaced() throws IOException {
        var files = new EventFiles(directory);
        var first = log.add("a.a");
        files.append(List.of(first));
        damage(files, "{\"id\":\"n1-\0\0\0");
        assertThat(files.last("")).contains(first);
        assertThat(files.read(ALL, List.of())).isEqualTo(new Selection(List.of(first), false, 0));
        files.append(List.of(log.add("a.b")));
        assertThat(files.read(ALL, List.of())).isEqualTo(new Selection(log.events, false, 0));
    }

    @Test
    void damagedLinesAreCountedAndSkipped() throws IOException {
        var files = new EventFiles(directory);
        files.append(List.of(log.add("a.a")));
        damage(files, "text\n[]\n{}\n{\"event\":7}\n" + "[".repeat(100_000) + "\n");
        files.append(List.of(log.add("a.b")));
        assertThat(files.read(ALL, List.of())).isEqualTo(new Selection(log.events, false, 5));
    }

    @Test
    void theOldestFilesAreDeleted() throws IOException {
        var files = new EventFiles(directory, 1);
        for (int i = 0; i < 12; i++) {
            files.append(List.of(log.add("a.a")));
        }
        assertThat(files.read(ALL, List.of()).events()).isEqualTo(log.events.subList(4, 12));
        assertThat(files.read(EventQuery.newest(2), List.of()))
                .isEqualTo(new Selection(log.events.subList(10, 12), true, 0));
    }

    @Test
    void unwrittenEventsAppearOnce() throws IOException {
        var files = new EventFiles(directory);
        files.append(List.of(log.add("a.a"), log.add("a.b")));
        log.add("a.c");
        assertThat(files.read(ALL, log.events.subList(1, 3)).events()).isEqualTo(log.events);
    }
}
