package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.guest.GuestActivity;
import org.quorate.health.Finding;
import org.quorate.spi.guest.BlockedDisk;
import org.quorate.storage.StorageUsage;

/** {@code GuestTasksTest} fills a real file system. */
class HaltedGuestsTest {
    private static final long GIB = 1 << 30;

    private final TestNode node;
    private final GuestFile file;
    private final HaltedGuests halted;
    private long available = GIB;
    private Instant now = Instant.EPOCH;

    HaltedGuestsTest(@TempDir Path root) throws Exception {
        node = new TestNode(root);
        node.vm(100, "scsi0: local:100/a.raw", "scsi1: /srv/b.raw");
        file = node.host.files().local(GuestId.of("qemu", 100));
        node.runtime.blocked = List.of(new BlockedDisk("scsi0", true));
        halted = new HaltedGuests(
                node.host, _ -> Optional.of(new StorageUsage(100 * GIB, 100 * GIB - available, available)), () -> now);
    }

    private Finding poll() throws InterruptedException {
        return halted.observe(file, new GuestActivity(7, "io-error", Map.of())).orElseThrow();
    }

    @Test
    void aGuestWaitsForTheReserveAndIsReportedOnceWhileItKeepsHalting() throws Exception {
        available = GIB / 8;
        assertThat(poll().message())
                .isEqualTo("VM 100 has halted (io-error): no space is left for scsi0 (local:100/a.raw)");
        assertThat(node.runtime.calls).isEmpty();
        available = GIB;
        for (int i = 0; i < 5; i++) {
            now = now.plus(Duration.ofMinutes(10));
            poll();
        }
        assertThat(node.runtime.calls).hasSize(5).containsOnly("retry 100");
        assertThat(node.events).containsExactly("guest.halted 100 ", "guest.resumed 100 ");
        now = now.plus(Duration.ofMinutes(16));
        poll();
        assertThat(node.events).hasSize(4);
    }

    @Test
    void aHostPathIsTriedWithoutMeasuring() throws Exception {
        available = 0;
        node.runtime.blocked = List.of(new BlockedDisk("scsi1", true));
        poll();
        assertThat(node.runtime.calls).containsExactly("retry 100");
    }

    @Test
    void anotherErrorNeedsTheOperator() throws Exception {
        node.runtime.blocked = List.of(new BlockedDisk("scsi0", true), new BlockedDisk("scsi1", false));
        var finding = poll();
        assertThat(finding.message()).endsWith("a request has failed on scsi1 (/srv/b.raw)");
        assertThat(finding.remedy()).contains("qm resume 100");
        assertThat(node.runtime.calls).isEmpty();
    }

    @Test
    void aGuestThatMayRunElsewhereIsNotResumed() throws Exception {
        try (var _ = node.host.reserve(file.guest(), "migration", Duration.ZERO)) {
            poll();
        }
        node.vm(100, "scsi0: local:100/a.raw", "lock: migrate");
        poll();
        node.tree.texts().remove("nodes/n1/qemu-server/100.conf");
        node.tree.texts().put("nodes/n2/qemu-server/100.conf", "scsi0: local:100/a.raw\n");
        poll();
        assertThat(node.runtime.calls).isEmpty();
    }

    @Test
    void aBackupDoesNotDelayTheGuest() throws Exception {
        try (var _ = node.host.reserve(file.guest(), "vzdump", Duration.ZERO)) {
            poll();
            assertThat(node.host.reservations().holder(file.guest())).contains("vzdump");
        }
        assertThat(node.runtime.calls).containsExactly("retry 100");
    }
}
