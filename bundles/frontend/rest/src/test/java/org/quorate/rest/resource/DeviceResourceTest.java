package org.quorate.rest.resource;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.config.QuorumOptions.Net;

class DeviceResourceTest {
    @Test
    void theWordsAreThoseOfTheTool() {
        assertThat(DeviceResource.described(new Net("10.0.0.9", 5403, "on", "ffsplit", "lowest"), true))
                .containsEntry("QNetd host", "10.0.0.9:5403")
                .containsEntry("Algorithm", "Fifty-Fifty split")
                .containsEntry("Tie-breaker", "Node with lowest node ID")
                .containsEntry("State", "Connected");
        assertThat(DeviceResource.described(new Net("q", 1, "on", "lms", "3"), false))
                .containsEntry("Algorithm", "LMS")
                .containsEntry("Tie-breaker", "Node with node ID 3")
                .containsEntry("State", "Disconnected");
    }
}
