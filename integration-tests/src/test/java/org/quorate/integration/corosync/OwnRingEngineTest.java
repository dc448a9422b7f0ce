package org.quorate.integration.corosync;

import org.junit.jupiter.api.Tag;
import org.quorate.integration.corosync.EngineCluster.Engine;

/** All nodes have rings of their own. {@code BothEnginesTest} runs the same cases with one such node. */
@Tag("system")
class OwnRingEngineTest extends EngineContractTest {
    OwnRingEngineTest() {
        super(Engine.TOTEM, Engine.TOTEM, Engine.TOTEM);
    }
}
