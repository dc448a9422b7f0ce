package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.ha.RequestedState;

class ResourcesFileTest {
    @Test
    void keysThatAreNotOfHighAvailabilityBelongToTheRuntime() {
        var resources = ResourcesFile.parse("""
                # the shop
                ocf: web
                	agent heartbeat:apache
                	# of the test server
                	options -D A  -D B
                	state stopped
                	max_restart 0
                	max_relocate 3
                	failback 0
                	comment of Ann

                vm: 100
                	state enabled
                """);
        assertThat(resources)
                .containsExactly(
                        Map.entry(
                                "ocf:web",
                                new ResourceConfig(
                                        "ocf",
                                        "web",
                                        RequestedState.STOPPED,
                                        0,
                                        3,
                                        false,
                                        Map.of("agent", "heartbeat:apache", "options", "-D A  -D B"))),
                        Map.entry(
                                "vm:100",
                                new ResourceConfig("vm", "100", RequestedState.STARTED, 1, 1, true, Map.of())));
    }
}
