package org.quorate.ha.ocf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceAnswer.Running;

/**
 * Its agents are scripts, which are told the folder of the test as {@code $OCF_ROOT}. Some wait for the test, and it for them: a defect
 * would be a wait without end.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class OcfRuntimeTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Resource WEB = new Resource("web", Map.of("agent", "test:Web"));

    @TempDir
    Path folder;

    private OcfRuntime runtime;

    @BeforeEach
    void findsAgentsInTheFolder() {
        runtime = new OcfRuntime(new Agents(folder, folder));
    }

    private void agent(String script) throws IOException {
        var program = folder.resolve("resource.d/test/Web");
        Files.createDirectories(program.getParent());
        Files.writeString(program, "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "monitor | 0 | Running[]",
                "monitor | 7 | Stopped[]",
                "monitor | 190 | Running[]",
                "monitor | 8 | Running[]",
                "monitor | 191 | Running[]",
                "monitor | 9 | Failed[reason=no port, remedy=HERE]",
                "start | 190 | Running[]",
                "monitor | 1 | Failed[reason=no port, remedy=HERE]",
                "monitor | 5 | Failed[reason=no port, remedy=ELSEWHERE]",
                "start | 0 | Running[]",
                "start | 1 | Failed[reason=no port, remedy=HERE]",
                "start | 2 | Failed[reason=no port, remedy=ELSEWHERE]",
                "start | 3 | Failed[reason=no port, remedy=ELSEWHERE]",
                "start | 4 | Failed[reason=no port, remedy=ELSEWHERE]",
                "start | 5 | Failed[reason=no port, remedy=ELSEWHERE]",
                "start | 6 | Failed[reason=no port, remedy=NOWHERE]",
                "start | 7 | Failed[reason=no port, remedy=HERE]",
                "stop | 0 | Stopped[]",
                "stop | 1 | Failed[reason=no port, remedy=HERE]"
            })
    void theExitStatusIsTheAnswer(String action, int status, String answer) throws Exception {
        agent("[ $1 = " + action + " ] || exit 7; echo no port; exit " + status);
        var is = switch (action) {
            case "monitor" -> runtime.monitor(WEB, PATIENCE);
            case "start" -> runtime.start(WEB, PATIENCE);
            default -> runtime.stop(WEB, PATIENCE);
        };
        assertThat(is).hasToString(answer);
    }

    @Test
    void whatRunsIsNotStartedAgain() throws Exception {
        agent("echo $1 >> $OCF_ROOT/calls");
        assertThat(runtime.start(WEB, PATIENCE)).isEqualTo(new Running());
        assertThat(folder.resolve("calls")).hasContent("monitor");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true | exit status 1",
                "echo one; echo two; echo | two",
                "echo one; echo two > /dev/stderr | two",
                "echo 'Dec  2 13:45:00 ERROR: no port' | no port",
                "echo 'ocf-exit-reason:no port'; echo 'Dec 22 13:45:00 INFO: stopped' | no port",
                "head -c 5000000 /dev/zero; echo; echo no port | no port"
            })
    void theReasonIsTheLastThatTheAgentGave(String output, String reason) throws Exception {
        agent(output + "; exit 1");
        assertThat(runtime.monitor(WEB, PATIENCE)).isEqualTo(new Failed(reason, Remedy.HERE));
    }

    @Test
    void anAgentIsToldOfItsResourceAndNothingElse() throws Exception {
        agent("tr '\\0' '\\n' < /proc/$$/environ > $OCF_ROOT/environment; cat; pwd > $OCF_ROOT/in");
        var options = Map.of("agent", "ocf:test:Web", "port", "80", "OCF_RESKEY_state", "/a b");
        assertThat(runtime.monitor(new Resource("web", options), PATIENCE)).isEqualTo(new Running());
        assertThat(Files.readAllLines(folder.resolve("environment")))
                .containsExactlyInAnyOrder(
                        "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
                        "HA_RSCTMP=/run/resource-agents",
                        "OCF_ROOT=" + folder,
                        "OCF_RA_VERSION_MAJOR=1",
                        "OCF_RA_VERSION_MINOR=0",
                        "OCF_CHECK_LEVEL=0",
                        "OCF_RESOURCE_PROVIDER=test",
                        "OCF_RESOURCE_TYPE=Web",
                        "OCF_RESOURCE_INSTANCE=web",
                        "OCF_RESKEY_CRM_meta_timeout=30000",
                        "OCF_RESKEY_CRM_meta_interval=0",
                        "OCF_RESKEY_port=80",
                        "OCF_RESKEY_state=/a b");
        assertThat(folder.resolve("in")).hasContent("/");
    }

    /** It writes to the output that it has from its agent when that has ended, and is not ended by it. */
    @Test
    void aServiceGoesOnWhenItsAgentHasEnded() throws Exception {
        agent("""
                [ $1 = start ] || exit 7
                mkfifo $OCF_ROOT/order
                (read order < $OCF_ROOT/order; echo $order; echo $order >&2; echo done > $OCF_ROOT/work) &
                echo $! > $OCF_ROOT/pid
                """);
        assertThat(runtime.start(WEB, PATIENCE)).isEqualTo(new Running());
        var service = ProcessHandle.of(
                        Long.parseLong(Files.readString(folder.resolve("pid")).strip()))
                .orElseThrow();
        try {
            Files.writeString(folder.resolve("order"), "work\n");
            service.onExit().join();
            assertThat(folder.resolve("work")).hasContent("done");
            assertThat(folder.resolve("ocf-web.log")).hasContent("work\nwork");
        } finally {
            service.destroyForcibly();
        }
    }

    @Test
    void whatDoesNotSayWhetherItRunsIsNotStarted() throws Exception {
        agent("[ $1 = monitor ] && exec sleep 1000; touch $OCF_ROOT/started");
        assertThat(runtime.start(WEB, Duration.ofSeconds(1))).isEqualTo(new Failed("no answer in 1 s", Remedy.HERE));
        assertThat(folder.resolve("started")).doesNotExist();
    }

    /** Its call is interrupted here: what follows is the same as when its time is over, but needs no time. */
    @Test
    void anAgentThatIsGivenUpIsEndedWithWhatItStarted() throws Exception {
        agent("""
                [ $1 = monitor ] && exec mkfifo $OCF_ROOT/child
                sleep 1000 & echo $! > $OCF_ROOT/child; wait
                """);
        runtime.monitor(WEB, PATIENCE);
        try (var calls = Executors.newVirtualThreadPerTaskExecutor()) {
            var stop = calls.submit(() -> runtime.stop(WEB, PATIENCE));
            long child =
                    Long.parseLong(Files.readString(folder.resolve("child")).strip());
            stop.cancel(true);
            ProcessHandle.of(child).ifPresent(handle -> handle.onExit().join());
        }
    }

    @Test
    void anAgentThatIsNotInstalledMayBeSoElsewhere() throws Exception {
        assertThat(runtime.start(WEB, PATIENCE))
                .isEqualTo(new Failed(
                        folder
                                + "/resource.d/test/Web is missing or not executable: install its package on this node"
                                + " (of heartbeat: resource-agents), or correct agent",
                        Remedy.ELSEWHERE));
    }

    @Test
    void anAgentWithoutItsInterpreterMayHaveItElsewhere() throws Exception {
        agent("");
        Files.writeString(folder.resolve("resource.d/test/Web"), "#!/no/such/shell\n");
        assertThat(runtime.monitor(WEB, PATIENCE))
                .asString()
                .contains("resource.d/test/Web cannot be run: ", "remedy=ELSEWHERE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Web", "test:", "test:../test/Web", "test/Web:x", "..:Web", "test:a..b", "a:test:Web"})
    void whatIsNoNameOfAnAgentIsRefused(String name) throws Exception {
        assertThat(runtime.start(new Resource("web", Map.of("agent", name)), PATIENCE))
                .asString()
                .startsWith("Failed[reason=agent must be PROVIDER:TYPE, as heartbeat:apache, of letters, ")
                .endsWith("; it is '" + name + "', remedy=NOWHERE]");
    }
}
