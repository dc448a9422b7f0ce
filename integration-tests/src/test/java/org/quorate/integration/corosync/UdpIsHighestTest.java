package org.quorate.integration.corosync;

import org.junit.jupiter.api.Tag;

/** Runs the tests of a mixed ring over multicast, with a corosync node as the representative of the ring. */
@Tag("system")
class UdpIsHighestTest extends MixedRingTest {
    UdpIsHighestTest() {
        super(3, "udp");
    }
}
