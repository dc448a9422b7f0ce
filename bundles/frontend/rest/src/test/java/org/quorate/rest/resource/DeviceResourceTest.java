package org.quorate.rest.resource;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.config.QuorumOptions.Net;

class DeviceResourceTest {
    @Test
    void theWordsAreThoseOfTheTool() {
        assertThat(DeviceResource.described(new Net("10.0.0.9", 5403, "on", "ffsplit", "lowest"), true))
                .isEqualTo(new DeviceResource.Connection(
                        "Net", "10.0.0.9:5403", "Fifty-Fifty split", "Node with lowest node ID", "Connected"));
        assertThat(DeviceResource.described(new Net("q", 1, "on", "lms", "3"), false))
                .isEqualTo(new DeviceResource.Connection("Net", "q:1", "LMS", "Node with node ID 3", "Disconnected"));
    }
}
