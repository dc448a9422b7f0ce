package org.quorate.integration.nodes;

import org.junit.jupiter.api.Tag;

@Tag("system")
class BuiltInPluginMatrix4Test extends BuiltInFaultMatrix {
    BuiltInPluginMatrix4Test() {
        super(4);
    }
}
