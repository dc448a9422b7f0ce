package org.quorate.containment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PluginQueueTest {
    private static final String NAME = PluginQueueTest.class.getName();

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final Logger log = Logger.getLogger(PluginFaults.class.getName());

    @AfterEach
    void clear() {
        PluginFaults.clear(NAME);
        log.setFilter(null);
    }

    @Test
    void eventsContinueInOrderAfterAnError() throws Exception {
        try (var queue = new PluginQueue(this, "Listener.changed", 8, Duration.ofMinutes(1))) {
            submit(queue, "a");
            queue.submit(
                    () -> {
                        throw new StackOverflowError();
                    },
                    () -> {});
            submit(queue, "b");
            assertThat(received.take() + received.take()).isEqualTo("ab");
            assertThat(PluginFaults.last(NAME).orElseThrow().description()).contains("StackOverflowError");
        }
    }

    @Test
    void aBlockedListenerIsReportedAndGetsASummaryOfWhatItMissed() throws Exception {
        var reported = new CountDownLatch(1);
        log.setFilter(_ -> {
            reported.countDown();
            return false;
        });
        var release = new CountDownLatch(1);
        try (var queue = new PluginQueue(this, "Listener.changed", 2, Duration.ofMillis(5))) {
            queue.submit(release::await, () -> {});
            reported.await();
            assertThat(PluginFaults.last(NAME).orElseThrow().description()).contains("did not return");
            submit(queue, "a");
            submit(queue, "b");
            submit(queue, "c");
            submit(queue, "d");
            release.countDown();
            assertThat(received.take() + received.take()).isEqualTo("all up to cd");
        }
    }

    private void submit(PluginQueue queue, String event) {
        queue.submit(() -> received.add(event), () -> received.add("all up to " + event));
    }
}
