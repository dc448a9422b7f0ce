package org.quorate.quorum.disk.sbd.reader;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SendersTest {
    private static final String BUILT_IN = "device disk fence_sbd_native device=/dev/sdb\n";

    @Test
    void theBuiltInAgentAwaitsAnOutage() {
        assertThat(Senders.awaitOutage(BUILT_IN + "device pdu fence_apc\n# device old fence_sbd\n"))
                .isTrue();
        assertThat(Senders.awaitOutage("\uFEFF\tdevice\tdisk\tfence_sbd_native\r\n"))
                .isTrue();
    }

    @Test
    void theProgramAndAnUnknownSenderDoNot() {
        assertThat(Senders.awaitOutage(BUILT_IN + "device old fence_sbd devices=/dev/sdb\n"))
                .isFalse();
        assertThat(Senders.awaitOutage("#" + BUILT_IN)).isFalse();
        assertThat(Senders.awaitOutage("")).isFalse();
    }
}
