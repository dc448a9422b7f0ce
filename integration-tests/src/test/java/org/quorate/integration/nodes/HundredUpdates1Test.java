package org.quorate.integration.nodes;

import org.junit.jupiter.api.Tag;

@Tag("system")
class HundredUpdates1Test extends HundredUpdates {
    HundredUpdates1Test() {
        super(1);
    }
}
