package org.quorate.integration.nodes;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.TreeRules;

/** The rules of the tree through the kernel, on the mount of a node. */
@Tag("system")
class MountRulesTest extends TreeRules {
    @TempDir
    static Path folder;

    private static LocalNode node;

    @BeforeAll
    static void start() throws IOException {
        node = LocalNode.start(folder, "n1");
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
        }
    }

    @Override
    protected Path root() {
        return node.mount();
    }
}
