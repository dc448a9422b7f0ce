package org.quorate.guest.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class BootGateTest {
    @Test
    void opensWhenTheStartJobHasEndedAndAsksNoMore() throws Exception {
        var replies = List.of("9 quorate-guests.service start waiting", "9 quorate-guests.service start running", "")
                .iterator();
        var gate = new BootGate(replies::next);
        assertThat(gate.obstacle()).isPresent();
        assertThat(gate.obstacle()).isPresent();
        assertThat(gate.obstacle()).isEmpty();
        assertThat(gate.obstacle()).isEmpty();
    }

    @Test
    void aBusySystemdHoldsTheGuestsAndABrokenOneDoesNot() throws Exception {
        assertThat(failing(new InterruptedIOException("timeout")).obstacle()).isPresent();
        assertThat(failing(new IOException("systemctl failed")).obstacle()).isEmpty();
    }

    private static BootGate failing(IOException failure) {
        return new BootGate(() -> {
            throw failure;
        });
    }
}
