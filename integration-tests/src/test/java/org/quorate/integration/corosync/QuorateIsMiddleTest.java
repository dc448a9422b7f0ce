package org.quorate.integration.corosync;

import org.junit.jupiter.api.Tag;

/** The Quorate node has id 2 of three. */
@Tag("system")
class QuorateIsMiddleTest extends MixedRingTest {
    QuorateIsMiddleTest() {
        super(2);
    }
}
