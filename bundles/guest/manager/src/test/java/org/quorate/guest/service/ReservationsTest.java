package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ReservationsTest {
    private final Reservations reservations = new Reservations();

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void cancellingACopyOnAHangingFileSystemBlocksNoOtherGuest() throws Exception {
        var interrupting = new Semaphore(0);
        var fileSystem = new Semaphore(0);
        // Behaves like a thread that is blocked in a file channel.
        var copy = new Thread() {
            @Override
            public void interrupt() {
                interrupting.release();
                fileSystem.acquireUninterruptibly();
            }
        };
        var stuck = GuestId.of("qemu", 100);
        var other = GuestId.of("qemu", 101);
        assertThat(reservations.tryAcquire(stuck, "migrate")).isTrue();
        reservations.passTo(stuck, copy);

        var stop = CompletableFuture.supplyAsync(() -> reservations.cancel(stuck, Set.of()));
        interrupting.acquire();
        assertThat(reservations.tryAcquire(other, "start")).isTrue();
        reservations.release(other);
        assertThat(reservations.isCancelled(stuck)).isTrue();

        fileSystem.release();
        assertThat(stop.get()).contains("migrate");
    }
}
