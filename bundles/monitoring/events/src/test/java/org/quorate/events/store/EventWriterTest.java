package org.quorate.events.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.events.Event;
import org.quorate.events.fixture.Log;

@Timeout(60)
class EventWriterTest implements EventWriter.Disk {
    private final Log log = new Log("n1");
    private final List<Event> stored = new CopyOnWriteArrayList<>();
    private final AtomicLong dropped = new AtomicLong();
    private final CountDownLatch attempted = new CountDownLatch(1);
    private volatile CompletableFuture<Boolean> responds = CompletableFuture.completedFuture(true);
    private volatile boolean full;
    private final EventWriter writer = new EventWriter(this, Duration.ofMillis(20), dropped::addAndGet);

    @Override
    public void append(List<Event> events) throws IOException {
        boolean fails = full;
        attempted.countDown();
        responds.join();
        if (fails) {
            throw new IOException("No space left on device");
        }
        stored.addAll(events);
    }

    @Override
    public void reserve() {}

    @Override
    public boolean releaseReserve() {
        full = false;
        return true;
    }

    @AfterEach
    void close() throws InterruptedException {
        responds.complete(true);
        writer.close(Duration.ofSeconds(10));
    }

    private void awaitSync() {
        writer.synced().toCompletableFuture().join();
    }

    @Test
    void eventsWaitWhileTheDiskIsFull() throws InterruptedException {
        full = true;
        writer.add(log.add("a.a"));
        attempted.await();
        assertThat(writer.unwritten()).isEqualTo(log.events);
        assertThat(writer.synced().toCompletableFuture()).isNotDone();
        full = false;
        awaitSync();
        assertThat(stored).isEqualTo(log.events);
    }

    @Test
    void theReasonForAResetUsesTheReserve() {
        full = true;
        writer.add(log.add("quorum.lost"));
        writer.add(log.add("watchdog.reset"));
        awaitSync();
        assertThat(stored).isEqualTo(log.events);
    }

    @Test
    void aHangingDiskBlocksNoCallerAndTheLossIsCounted() throws InterruptedException {
        responds = new CompletableFuture<>();
        writer.add(log.add("a.a"));
        attempted.await();
        for (int i = 0; i < EventWriter.MAX_WAITING + 7; i++) {
            writer.add(log.add("a.b"));
        }
        assertThat(writer.unwritten()).hasSize(EventWriter.MAX_WAITING);
        responds.complete(true);
        awaitSync();
        assertThat(dropped).hasValue(7);
        assertThat(stored).hasSize(log.events.size() - 7).endsWith(log.events.getLast());
    }

    @Test
    void closingDoesNotWaitForAHangingDisk() throws InterruptedException {
        responds = new CompletableFuture<>();
        writer.add(log.add("watchdog.reset"));
        attempted.await();
        writer.close(Duration.ZERO);
        assertThat(stored).isEmpty();
    }
}
