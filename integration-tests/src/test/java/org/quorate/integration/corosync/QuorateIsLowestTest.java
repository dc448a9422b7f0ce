package org.quorate.integration.corosync;

import org.junit.jupiter.api.Tag;

/** The Quorate node has id 1 of three, so that it is the representative of the ring. */
@Tag("system")
class QuorateIsLowestTest extends MixedRingTest {
    QuorateIsLowestTest() {
        super(1);
    }
}
