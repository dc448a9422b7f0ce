package org.quorate.integration.site;

import static org.quorate.integration.packages.Renumbering.STEPS;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills the node that moves all nodes to other subnets. */
@Tag("system")
@Tag("safety")
class ReaddressKillTest extends OnMovingSite {
    @Test
    void theCallingNodeIsKilledAtEveryStep() {
        addresses.addAddresses();
        whileTheGuestWrites(() -> {
            for (int step = 0; step < STEPS.size(); step++) {
                addresses.moveInterrupted(
                        step % 2 == 0 ? ALL : Set.of(),
                        STEPS.get(step),
                        "kill -KILL $(</var/lib/quorate/run/quorate.pid)",
                        () -> {});
            }
        });
    }
}
