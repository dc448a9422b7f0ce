package org.quorate.threads;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DelayedTaskTest {
    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1);

    @AfterEach
    void stop() {
        executor.shutdownNow();
    }

    @Test
    void requestsShareOneRun() {
        var task = new DelayedTask(executor, Duration.ofDays(1), () -> {});
        assertThat(executor.getQueue()).isEmpty();
        task.request();
        task.request();
        assertThat(executor.getQueue()).hasSize(1);
    }

    @Test
    void aFailedTaskRunsAgain() throws InterruptedException {
        var runs = new CountDownLatch(2);
        Runnable failing = () -> {
            runs.countDown();
            throw new IllegalStateException("planned");
        };
        new DelayedTask(executor, Duration.ZERO, failing).request();
        assertThat(runs.await(1, MINUTES)).isTrue();
    }

    @Test
    void aRequestAfterShutdownHasNoEffect() {
        executor.shutdown();
        new DelayedTask(executor, Duration.ZERO, () -> {}).request();
        assertThat(executor.getTaskCount()).isZero();
    }
}
