package org.quorate.integration.nodes;

import org.junit.jupiter.api.Tag;

@Tag("system")
class HundredUpdates3Test extends HundredUpdates {
    HundredUpdates3Test() {
        super(3);
    }
}
