package org.quorate.integration.site;

import static org.quorate.integration.packages.Renumbering.STEPS;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cuts the power of a node that moves to other subnets. */
@Tag("system")
@Tag("safety")
class ReaddressPowerTest extends OnMovingSite {
    @Test
    void theOnlyMovingNodeLosesPowerAtEveryStep() {
        addresses.addAddresses();
        whileTheGuestWrites(() -> {
            for (int step = 0; step < STEPS.size(); step++) {
                addresses.moveInterrupted(
                        step % 2 == 0 ? Set.of(3) : Set.of(),
                        STEPS.get(step),
                        "echo off 3 >/share/power/switch; while [ -e /share/power/3 ]; do sleep 0.1; done",
                        n3::boot);
            }
        });
    }
}
