package org.quorate.ha.ocf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer.Running;
import org.quorate.spi.ha.ResourceAnswer.Stopped;

/** The real agents, of which {@code heartbeat:Dummy} keeps a file. */
@Tag("system")
class DebianAgentsTest {
    private static final Path ROOT = Path.of("/usr/lib/ocf");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @BeforeAll
    static void areInstalled() {
        boolean installed = Files.exists(ROOT.resolve("resource.d/heartbeat/Dummy"));
        if (!installed) {
            System.err.println("SKIPPED: the test of a real resource agent needs the package resource-agents");
        }
        assumeTrue(installed, "the package resource-agents is not installed");
    }

    @Test
    void aServiceIsStartedAndStopped() throws Exception {
        var runtime = new OcfRuntime(ROOT, folder);
        var state = folder.resolve("state");
        var dummy = new Resource("try", Map.of("agent", "heartbeat:Dummy", "OCF_RESKEY_state", state.toString()));
        assertThat(runtime.start(dummy, PATIENCE)).isEqualTo(new Running());
        assertThat(state).exists();
        assertThat(runtime.monitor(dummy, PATIENCE)).isEqualTo(new Running());
        assertThat(runtime.stop(dummy, PATIENCE)).isEqualTo(new Stopped());
        assertThat(runtime.monitor(dummy, PATIENCE)).isEqualTo(new Stopped());
        assertThat(runtime.stop(dummy, PATIENCE)).as("it is stopped").isEqualTo(new Stopped());
    }
}
