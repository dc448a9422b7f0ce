package org.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class JitPriorityTest {
    @Test
    void c2HasALowPriorityUntilItIsRestored() throws Exception {
        assumeTrue(Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0), "needs root");
        JitPriority.restore(); // another test may have started a node
        int thread = JitPriority.threads().getFirst();
        int original = JitPriority.nice(thread);

        JitPriority.lower();
        assertThat(JitPriority.nice(thread)).isEqualTo(5);

        JitPriority.restore();
        assertThat(JitPriority.nice(thread)).isEqualTo(original);
    }
}
