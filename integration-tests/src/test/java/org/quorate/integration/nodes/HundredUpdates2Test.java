package org.quorate.integration.nodes;

import org.junit.jupiter.api.Tag;

@Tag("system")
class HundredUpdates2Test extends HundredUpdates {
    HundredUpdates2Test() {
        super(2);
    }
}
