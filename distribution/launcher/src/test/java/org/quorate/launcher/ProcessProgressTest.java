package org.quorate.launcher;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessProgressTest {
    @TempDir
    Path threads;

    private long nanos;

    private void waited(int thread, long seconds) throws IOException {
        var directory = Files.createDirectories(threads.resolve(Integer.toString(thread)));
        Files.writeString(directory.resolve("schedstat"), "5 " + SECONDS.toNanos(seconds) + " 7\n");
    }

    private long runningSecondsAfter(ProcessProgress progress, long seconds) {
        nanos += SECONDS.toNanos(seconds);
        return progress.runningNanos() / SECONDS.toNanos(1);
    }

    @Test
    void theLongestWaitOfAnyThreadIsOmitted() throws IOException {
        var progress = new ProcessProgress(threads, () -> nanos);
        waited(1, 7);
        waited(2, 4);
        assertThat(runningSecondsAfter(progress, 10)).isEqualTo(3);

        waited(2, 13);
        assertThat(runningSecondsAfter(progress, 10)).isEqualTo(4);

        Files.delete(threads.resolve("2/schedstat"));
        assertThat(runningSecondsAfter(progress, 10)).isEqualTo(14);

        waited(1, 100);
        assertThat(runningSecondsAfter(progress, 10)).isEqualTo(14);
    }

    @Test
    void withoutProcAllTimeCounts() {
        assertThat(runningSecondsAfter(new ProcessProgress(threads.resolve("missing"), () -> nanos), 10))
                .isEqualTo(10);
    }

    @Test
    void aLoadedClassIsAStep() {
        var progress = new ProcessProgress(Path.of("/proc/self/task"), () -> nanos);
        runningSecondsAfter(progress, 1);
        long before = progress.steps();

        record NotYetLoaded() {}
        assertThat(new NotYetLoaded()).isNotNull();
        runningSecondsAfter(progress, 1);

        assertThat(progress.steps()).isGreaterThan(before);
    }
}
