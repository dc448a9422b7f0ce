package org.quorate.quorum.qnetd.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.config.QuorumOptions.Net;

class QdeviceOperationsTest {
    @Test
    void theWordsAreThoseOfTheTool() {
        assertThat(QdeviceOperations.described(new Net("10.0.0.9", 5403, "on", "ffsplit", "lowest"), true))
                .isEqualTo(new QdeviceOperations.Connection(
                        "Net", "10.0.0.9:5403", "Fifty-Fifty split", "Node with lowest node ID", "Connected"));
        assertThat(QdeviceOperations.described(new Net("q", 1, "on", "lms", "3"), false))
                .isEqualTo(
                        new QdeviceOperations.Connection("Net", "q:1", "LMS", "Node with node ID 3", "Disconnected"));
    }
}
