package org.quorate.quorum.heuristics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.spi.quorum.Heuristics;
import org.quorate.spi.quorum.Heuristics.Mode;
import org.quorate.spi.quorum.Heuristics.Result;
import org.quorate.spi.quorum.Heuristics.Trigger;

@Timeout(60)
class ConfiguredHeuristicsTest {
    @TempDir
    Path directory;

    private static Heuristics heuristics(String... lines) throws Exception {
        var cluster = ClusterConfig.parse("""
                totem {
                  version: 2
                  cluster_name: demo
                }
                nodelist {
                  node {
                    nodeid: 1
                    ring0_addr: 127.0.0.1
                  }
                }
                quorum {
                  device {
                    model: net
                    sync_timeout: 600000
                    heuristics {
                      %s
                    }
                  }
                }
                """.formatted(String.join("\n", lines)), "test");
        return new ConfiguredHeuristics((ActiveConfiguration) Proxy.newProxyInstance(
                ActiveConfiguration.class.getClassLoader(),
                new Class<?>[] {ActiveConfiguration.class},
                (_, _, _) -> cluster));
    }

    private static Result run(String... commands) throws Exception {
        return heuristics("mode: sync", String.join("\n", commands)).run(Trigger.MEMBERSHIP);
    }

    @Test
    void nothingRunsUnlessTheModeIsSet() throws Exception {
        var off = heuristics("exec_a: /bin/touch " + directory.resolve("ran"));
        assertThat(off.mode()).isEqualTo(Mode.OFF);
        assertThat(off.run(Trigger.MEMBERSHIP)).isEqualTo(Result.UNDEFINED);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void allCommandsMustSucceed() throws Exception {
        assertThat(run("exec_a: /bin/true", "exec_b: /bin/true")).isEqualTo(Result.PASS);
        assertThat(run("exec_slow: /bin/sleep 600", "exec_b: /bin/sh -c \"exit 3\""))
                .isEqualTo(Result.failed("b", "exited with status 3"));
        assertThat(run("exec_a: /no/such/program").describe())
                .isEqualTo("heuristic exec_a exited with status 127 (program not found)");
    }

    @Test
    void argumentsAreNotExpanded() throws Exception {
        assertThat(run("exec_a: /bin/touch \"" + directory + "/a b;$HOME\"")).isEqualTo(Result.PASS);
        assertThat(directory.resolve("a b;$HOME")).exists();
    }

    @Test
    void aSlowCommandFails() throws Exception {
        assertThat(heuristics("mode: on", "timeout: 100", "exec_a: /bin/sleep 600")
                        .run(Trigger.PERIODIC))
                .isEqualTo(Result.failed("a", "did not finish within 100 ms"));
    }

    @Test
    void anInterruptKillsOrphanedChildrenToo() throws Exception {
        var pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        var task = new FutureTask<>(
                () -> run("exec_a: /bin/sh -c \"exec >" + pipe + "; (sleep 600 &); echo; sleep 600\""));
        var caller = Thread.ofVirtual().start(task);
        try (var output = Files.newInputStream(pipe)) {
            assertThat(output.read()).isEqualTo('\n');
            caller.interrupt();
            assertThat(output.read())
                    .as("end of input once every writer has exited")
                    .isEqualTo(-1);
        }
        assertThatThrownBy(task::get).hasCauseInstanceOf(InterruptedException.class);
    }
}
