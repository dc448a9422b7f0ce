package org.quorate.integration.nodes;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the stand-in to the behavior that was observed with DRBD 8.4.11. Starts no node. */
@Tag("system")
class DrbdStandInTest {
    @Test
    void theStandInBehavesLikeDrbd(@TempDir Path directory) throws Exception {
        new DrbdBehavior(new DrbdStandIn(directory, directory.resolve("n1"), directory.resolve("n2"))).verify();
    }
}
