package org.quorate.fence.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;

/** Debian's {@code fence_kdump}, and the program that a crash kernel runs, on loopback. */
class KdumpTest {
    private static final Path SENDER = Path.of("/usr/libexec/fence-agents/fence_kdump_send");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ProgramAgent kdump = agent("fence_kdump");

    @BeforeAll
    static void isInstalled() {
        if (!Files.exists(SENDER)) {
            System.err.println("SKIPPED: the tests of fence_kdump need the package fence-agents");
        }
        assumeTrue(Files.exists(SENDER), "not installed: " + SENDER);
    }

    private static ProgramAgent agent(String name) {
        return new ProgramAgent(Path.of("/usr/sbin", name));
    }

    private static String freePort() throws Exception {
        try (var socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return Integer.toString(socket.getLocalPort());
        }
    }

    @Test
    void onlyKdumpIsItsOwnProof() throws Exception {
        assertThat(kdump.offIsProof()).isTrue();
        assertThat(kdump.actions()).containsExactly(AgentAction.OFF);
        assertThat(kdump.waitTime(AgentAction.OFF, Map.of())).hasSeconds(60);
        assertThat(kdump.metadata().fabric()).isFalse();
        assertThat(kdump.metadata().parameter("version")).isEmpty();
        assertThat(agent("fence_heuristics_ping").offIsProof()).isFalse();
        assertThat(kdump.unfencesAtStart()).isFalse();
        assertThat(agent("fence_scsi").unfencesAtStart()).isTrue();
    }

    @Test
    void offSucceedsWhenTheCrashKernelReports() throws Exception {
        var port = freePort();
        var sender = new ProcessBuilder(SENDER.toString(), "-p", port, "-i", "1", "-c", "60", "127.0.0.1").start();
        try {
            assertThat(kdump.run(AgentAction.OFF, Map.of("nodename", "127.0.0.1", "ipport", port), TIMEOUT))
                    .isEqualTo(new AgentAnswer.Done());
        } finally {
            sender.destroyForcibly().waitFor();
        }
    }

    @Test
    void offFailsWithoutAReport() throws Exception {
        var parameters = Map.of("nodename", "127.0.0.1", "ipport", freePort(), "timeout", "1");
        assertThat(kdump.run(AgentAction.OFF, parameters, TIMEOUT)).isInstanceOf(AgentAnswer.Failed.class);
    }
}
