package org.quorate.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SupervisedTest {
    private static final Error FAILURE = new NoClassDefFoundError("of/a/stopped/Bundle");

    private final Logger logger = Logger.getLogger(Supervised.class.getName());
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService executor =
            Supervised.executor(Thread.ofVirtual().name("worker").factory());

    @BeforeEach
    void captureLog() {
        logger.setFilter(record -> {
            log.add(record.getLevel() + " " + record.getMessage() + " " + (record.getThrown() == FAILURE));
            return false;
        });
    }

    @AfterEach
    void stop() {
        executor.shutdownNow();
        logger.setFilter(null);
    }

    private static void fail() {
        throw FAILURE;
    }

    private static Runnable failing(CountDownLatch runs) {
        return () -> {
            runs.countDown();
            fail();
        };
    }

    @Test
    void periodicTasksSurviveAnErrorWhichIsLoggedOncePerTask() throws InterruptedException {
        var delayed = new CountDownLatch(3);
        var atRate = new CountDownLatch(3);
        executor.scheduleWithFixedDelay(failing(delayed), 0, 1, TimeUnit.MILLISECONDS);
        executor.scheduleAtFixedRate(failing(atRate), 0, 1, TimeUnit.MILLISECONDS);
        delayed.await();
        atRate.await();
        assertThat(log)
                .hasSize(2)
                .containsOnly("SEVERE thread worker failed: " + FAILURE
                        + "; the task runs again as scheduled. Report this defect with the log true");
    }

    @Test
    void aFailedTaskIsLoggedAndTheNextOneRuns() throws Exception {
        executor.execute(SupervisedTest::fail);
        assertThat(executor.submit(() -> "next").get()).isEqualTo("next");
        assertThat(log).singleElement().asString().contains("thread worker failed: " + FAILURE);
    }

    @Test
    void theFutureOfAFailedTaskStillReportsTheFailure() {
        assertThatThrownBy(executor.submit(SupervisedTest::fail)::get).hasCause(FAILURE);
        assertThat(log).hasSize(1);
    }

    @Test
    void aTaskThatIsRejectedAfterShutdownIsNotAFailure() throws InterruptedException {
        executor.execute(() -> {
            executor.shutdown();
            executor.execute(() -> {});
        });
        assertThat(executor.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        assertThat(log).isEmpty();
    }

    @Test
    void aLoggedTaskReturnsToItsCaller() {
        Supervised.logged(SupervisedTest::fail).run();
        assertThat(log).singleElement().asString().contains("the node continues");
    }

    @Test
    void aTerminatedThreadDoesNotKeepItsWorkAlive() throws InterruptedException {
        for (var wrap :
                List.<UnaryOperator<Runnable>>of(Supervised::logged, Supervised::restarting, Supervised::vital)) {
            var done = new CountDownLatch(1);
            var reference = new WeakReference<>(done);
            var thread = Thread.ofPlatform().start(wrap.apply(done::countDown));
            thread.join();
            done = null;
            System.gc();
            assertThat(reference.refersTo(null)).isTrue();
            Reference.reachabilityFence(thread);
        }
    }

    @Test
    void aLoopStartsAgainUntilItReturns() {
        var runs = new AtomicInteger();
        Runnable loop = () -> {
            if (runs.incrementAndGet() < 3) {
                fail();
            }
        };
        Supervised.restarting(loop, Duration.ZERO).run();
        assertThat(runs).hasValue(3);
        assertThat(log).singleElement().asString().contains("the thread restarts");
    }

    @Test
    void anInterruptEndsALoopThatKeepsFailing() throws InterruptedException {
        var runs = new CountDownLatch(1);
        var thread = Thread.ofVirtual().start(Supervised.restarting(failing(runs), Duration.ofDays(1)));
        runs.await();
        thread.interrupt();
        thread.join();
        assertThat(log).hasSize(1);
    }

    @Test
    void theFailureOfAVitalThreadStopsTheNode() throws InterruptedException {
        var stops = new ArrayList<String>();
        Supervised.stopNodeWith((message, code) -> stops.add(code + " " + message));
        Supervised.vital(() -> {}).run();
        Thread.ofVirtual()
                .name("store")
                .start(Supervised.vital(SupervisedTest::fail))
                .join();
        assertThat(stops)
                .containsExactly("1 the node cannot run without thread store; see the log and restart the node");
        assertThat(log).singleElement().asString().contains("thread store failed: " + FAILURE);
    }
}
