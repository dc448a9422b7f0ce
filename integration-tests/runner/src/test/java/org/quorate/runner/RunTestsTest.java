package org.quorate.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URLDecoder;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunTestsTest {
    private static final String LONG_MESSAGE = "line\twith ü\n".repeat(2000);

    static class Outcomes {
        @Test
        void passes() {
            assertThat(LONG_MESSAGE).isNotEmpty();
        }

        @Test
        void fails() {
            throw new AssertionError(LONG_MESSAGE);
        }

        @Test
        void waits() {
            throw new AssertionError("waited", new TimeoutException());
        }

        @Test
        void waitsAndFails() {
            var thrown = new AssertionError("waited", new TimeoutException());
            thrown.addSuppressed(new AssertionError("a write was lost"));
            throw thrown;
        }

        @Test
        void skips() {
            abort("not installed");
        }
    }

    static class BrokenSetup extends Outcomes {
        @BeforeAll
        static void start() {
            throw new IllegalStateException("no cluster");
        }
    }

    private static List<String[]> run(Class<?> type, String methods) {
        var events = new ByteArrayOutputStream();
        RunTests.run(List.of(type.getName() + "#" + methods), new PrintStream(events, false, UTF_8));
        return events.toString(UTF_8).lines().map(line -> line.split("\t", -1)).toList();
    }

    @ParameterizedTest
    @CsvSource({"passes, passed", "fails, failed", "waits, timeout", "waitsAndFails, failed", "skips, skipped"})
    void onlyTheSelectedMethodRuns(String method, String kind) {
        assertThat(run(Outcomes.class, method)).extracting(event -> event[0]).containsExactly("start", kind, "end");
    }

    @Test
    void aMessageIsComplete() {
        assertThat(URLDecoder.decode(run(Outcomes.class, "fails").get(1)[4], UTF_8))
                .contains(LONG_MESSAGE);
    }

    @Test
    void aFailedSetupIsAFailure() {
        assertThat(run(BrokenSetup.class, "passes"))
                .extracting(event -> event[0])
                .containsExactly("start", "failed", "end");
    }
}
