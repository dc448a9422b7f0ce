package org.quorate.integration.site;

import static org.quorate.integration.packages.Renumbering.STEPS;

import java.time.Duration;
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
                // Until the trial has begun, a kill is an ordinary failure, which HA fences after the configured delay.
                site.delayFencing(step < 2 ? Duration.ofMinutes(2) : FENCE_DELAY);
                addresses.moveInterrupted(
                        step % 2 == 0 ? ALL : Set.of(),
                        STEPS.get(step),
                        "kill -KILL $(</var/lib/quorate/run/quorate.pid)",
                        () -> {});
            }
        });
    }
}
