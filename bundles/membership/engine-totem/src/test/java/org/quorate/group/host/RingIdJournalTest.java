package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RingIdJournalTest {
    @TempDir
    Path state;

    @Test
    void theFileHoldsTheReservationWhileOpenAndTheLastUsedNumberAfterwards() throws IOException {
        try (var journal = new RingIdJournal(state, 1)) {
            var stored = new CompletableFuture<Long>();
            journal.reserve(1000, stored::complete, stored::completeExceptionally);
            assertThat(stored.join()).isEqualTo(1000);
            journal.use(12);
            assertThat(journal.read()).isEqualTo(1000);
        }
        try (var journal = new RingIdJournal(state, 1)) {
            assertThat(journal.read()).isEqualTo(12);
        }
        try (var journal = new RingIdJournal(state, 1)) {
            assertThat(journal.read()).as("after a run without a ring").isEqualTo(12);
        }
    }

    @Test
    void aNumberBeyondTheReservationIsStoredBeforeItsUse() throws IOException {
        try (var journal = new RingIdJournal(state, 1)) {
            journal.write(1000);
            journal.use(1004);
            journal.write(1002);
            assertThat(journal.read()).isEqualTo(1004);
        }
    }
}
