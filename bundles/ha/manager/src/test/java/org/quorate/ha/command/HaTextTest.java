package org.quorate.ha.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaNode.Fencing;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;

class HaTextTest {
    private static String text(Fencing first, Fencing second) {
        return HaText.status(new HaStatus(
                "n1",
                List.of(new HaNode("n1", HaNode.State.ONLINE, first), new HaNode("n2", HaNode.State.ONLINE, second)),
                List.of(new HaService("ocf:web", ServiceState.STARTED, "n1", RequestedState.STARTED, "")),
                ""));
    }

    @Test
    void nodesThatTakeTheirServicesWithThemAreNamed() {
        assertThat(text(Fencing.NONE, Fencing.NONE)).contains("No fencing is configured for n1: ");
        assertThat(text(Fencing.WATCHDOG, Fencing.NONE)).doesNotContain("No fencing is configured for");
        assertThat(text(Fencing.DEVICE, Fencing.DEVICE)).doesNotContain("No fencing is configured for");
    }
}
