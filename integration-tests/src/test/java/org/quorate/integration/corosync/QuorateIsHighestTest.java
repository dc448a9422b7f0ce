package org.quorate.integration.corosync;

import org.junit.jupiter.api.Tag;

/** The Quorate node has id 3 of three. */
@Tag("system")
class QuorateIsHighestTest extends MixedRingTest {
    QuorateIsHighestTest() {
        super(3);
    }
}
