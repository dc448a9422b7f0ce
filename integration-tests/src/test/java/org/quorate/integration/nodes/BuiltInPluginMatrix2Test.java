package org.quorate.integration.nodes;

import org.junit.jupiter.api.Tag;

@Tag("system")
class BuiltInPluginMatrix2Test extends BuiltInFaultMatrix {
    BuiltInPluginMatrix2Test() {
        super(2);
    }
}
