package org.quorate.integration.nodes;

import org.junit.jupiter.api.Tag;

@Tag("system")
class BuiltInPluginMatrix3Test extends BuiltInFaultMatrix {
    BuiltInPluginMatrix3Test() {
        super(3);
    }
}
