package org.quorate.clusterfs.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class CrowdTest {
    private final Crowd crowd = new Crowd();
    private final AtomicBoolean stopped = new AtomicBoolean();

    @Test
    void severalWhoReadAreOneUntilOneIsLeft() {
        openAndClose(4, false);
        assertThat(crowd.isThere()).isTrue();
        openAndClose(1, false);
        assertThat(crowd.isThere()).isFalse();
    }

    @Test
    void severalWhoWriteAreNone() {
        openAndClose(4, true);
        assertThat(crowd.isThere()).isFalse();
    }

    @Test
    void whoStandsByGoesOnWhenItComes() {
        var reader = standBy();
        openAndClose(2, false);
        assertThat(reader).succeedsWithin(1, TimeUnit.MINUTES);
    }

    @Test
    void whoStandsByCanBeStopped() {
        var reader = standBy();
        stopped.set(true);
        crowd.wake();
        assertThat(reader).succeedsWithin(1, TimeUnit.MINUTES);
    }

    /** Returns when it waits. */
    private FutureTask<Boolean> standBy() {
        var task = new FutureTask<>(() -> {
            crowd.await(stopped::get);
            return true;
        });
        var thread = Thread.ofPlatform().start(task);
        while (thread.getState() != Thread.State.WAITING) {
            assertThat(task).isNotDone();
            Thread.onSpinWait();
        }
        return task;
    }

    /** In turn; the kernel releases files by itself. */
    private void openAndClose(int callers, boolean writes) {
        for (int file = 0; file < Crowd.WINDOW; file++) {
            crowd.count(100 + file % callers, false);
            crowd.count(100 + file % callers, writes);
            crowd.count(0, false);
        }
    }
}
