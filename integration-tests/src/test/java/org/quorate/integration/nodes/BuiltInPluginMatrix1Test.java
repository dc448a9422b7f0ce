package org.quorate.integration.nodes;

import org.junit.jupiter.api.Tag;

@Tag("system")
class BuiltInPluginMatrix1Test extends BuiltInFaultMatrix {
    BuiltInPluginMatrix1Test() {
        super(1);
    }
}
