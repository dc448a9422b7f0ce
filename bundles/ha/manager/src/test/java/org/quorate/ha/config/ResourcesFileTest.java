package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.ha.RequestedState;

class ResourcesFileTest {
    @Test
    void keysThatAreNotOfHighAvailabilityBelongToTheRuntime() throws HaConfigException {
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

    @Test
    void allThatIsWrongIsToldAtOnceWithItsLine() {
        assertThatThrownBy(() -> ResourcesFile.parse("""
                	port 80
                ocf web
                ocf: web
                	port 80
                	port 81
                ocf: web
                """))
                .hasMessage("line 1: expected a 'TYPE: NAME' line before this key; "
                        + "line 2: expected 'TYPE: NAME' or an indented 'KEY VALUE'; "
                        + "line 5: duplicate key port; line 6: ocf:web is already defined in line 3");
        assertThatThrownBy(() -> ResourcesFile.parse("""
                ocf: a
                	state on
                ocf: b
                	max_restart 11
                """))
                .hasMessage("line 2: ocf:a: state 'on' must be 'started', 'stopped', 'disabled' or 'ignored'; "
                        + "line 4: ocf:b: max_restart '11' must be 0 to 10");
    }
}
