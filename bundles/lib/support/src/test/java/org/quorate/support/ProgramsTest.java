package org.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProgramsTest {
    private static final Duration LONG = Duration.ofSeconds(50);
    private static final Duration SHORT = Duration.ofMillis(50);

    @TempDir
    Path directory;

    private ProgramCall script(String text) {
        return Programs.command("sh", "-c", text).directory(directory);
    }

    /** Opening a FIFO waits for the script, and its end shows that every process that held it has exited. */
    private Path fifo() throws Exception {
        assertThat(script("mkfifo fifo").run(LONG).status()).isZero();
        return directory.resolve("fifo");
    }

    @Test
    void returnsTheStatusAndBothStreams() throws Exception {
        var call = script("cat; printf 'gr\\303\\274n'; printf bad >&2; exit 3");
        var result = call.run(ChronoUnit.FOREVER.getDuration());
        assertThat(result.status()).isEqualTo(3);
        assertThat(result.output()).isEqualTo("grün");
        assertThat(result.errors()).isEqualTo("bad");
        assertThat(call.mergeErrors().run(LONG).output()).isEqualTo("grünbad");
    }

    @Test
    void theEnvironmentIsFixedUnlessInherited() throws Exception {
        assertThat(Programs.command("env")
                        .environment(Map.of("A", "$b c"))
                        .run(LONG)
                        .output()
                        .lines())
                .containsExactlyInAnyOrder("PATH=" + Programs.PATH, "A=$b c");
        assertThat(Programs.command("printenv", "PATH")
                        .inheritEnvironment()
                        .run(LONG)
                        .output())
                .isEqualTo(System.getenv("PATH") + "\n");
        assertThat(script("pwd").inRootDirectory().asWorkload().run(LONG).output())
                .isEqualTo("/\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4096, 4097, 3_000_000})
    void passesBinaryDataInBothDirections(int length) throws Exception {
        var data = new byte[length];
        new Random(length).nextBytes(data);
        assertThat(Programs.command("cat").input(data).run(LONG).bytes()).isEqualTo(data);
        assertThat(script("exit 4").input(data).run(LONG).status()).isEqualTo(4);
    }

    @Test
    void losesNoOutputAtTheExit() throws Exception {
        for (int i = 0; i < 200; i++) {
            assertThat(Programs.command("head", "-c", i + "000", "/dev/zero")
                            .run(LONG)
                            .bytes())
                    .hasSize(i * 1000);
        }
    }

    @Test
    void excessOutputIsAnErrorUnlessTruncationIsRequested() throws Exception {
        var call = script("printf abc; head -c 16M /dev/zero && head -c 2M /dev/zero >&2");
        assertThatThrownBy(() -> call.run(LONG)).hasMessage("sh printed more than 16 MiB");
        var result = call.truncateOutput(2).run(LONG);
        assertThat(result.status()).isZero();
        assertThat(result.output()).isEqualTo("ab");
        assertThat(result.errors().length()).isEqualTo(1 << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec sleep 100", "exec yes", "exec sleep 100 >&- 2>&-"})
    void theTimeoutHoldsWhateverTheProgramDoesWithItsPipes(String text) {
        var call = script(text).named("agent").input(new byte[1 << 20]).awaitKill(LONG);
        assertThatThrownBy(() -> call.run(SHORT))
                .isInstanceOf(ProgramTimeoutException.class)
                .hasMessageStartingWith("agent did not finish within ");
    }

    @Test
    void anInterruptKillsTheProgramAndItsDescendants() throws Exception {
        var fifo = fifo();
        var task = new FutureTask<>(() -> script("echo $$ > pid; sh -c 'exec sleep 100 > fifo'; touch continued")
                .awaitKill(LONG)
                .run(LONG));
        var thread = Thread.ofPlatform().start(task);
        try (var held = Files.newInputStream(fifo)) {
            thread.interrupt();
            assertThatThrownBy(task::get).hasCauseInstanceOf(InterruptedException.class);
            assertThat(Path.of(
                            "/proc", Files.readString(directory.resolve("pid")).strip()))
                    .doesNotExist();
            assertThat(held.read()).isEqualTo(-1);
        }
        assertThat(directory.resolve("continued")).doesNotExist();
    }

    @Test
    void terminationLetsTheProgramCleanUpAndThenKillsItsOrphans() throws Exception {
        var fifo = fifo();
        var process = script("trap 'echo cleaned; exit' TERM; (trap '' TERM; exec sleep 100 > fifo) & wait")
                .start();
        try (var held = Files.newInputStream(fifo)) {
            try (var program = new RunningProgram(process, 100, 100, Duration.ZERO)) {
                program.terminate(LONG);
                assertThat(program.result().output()).isEqualTo("cleaned\n");
            }
            assertThat(held.read()).isEqualTo(-1);
        }
    }

    @Test
    void aDaemonThatHoldsThePipesSurvivesAndDoesNotDelayTheResult() throws Exception {
        var fifo = fifo();
        assertThat(script("(echo alive > fifo) & echo started").run(LONG).output())
                .isEqualTo("started\n");
        try (var reader = Files.newBufferedReader(fifo)) {
            assertThat(reader.readLine()).isEqualTo("alive");
        }
    }

    @Test
    void aDaemonCanKeepWritingToAFile() throws Exception {
        var fifo = fifo();
        var log = directory.resolve("log");
        script("(exec 3> fifo; echo later) & echo started")
                .output(Redirect.appendTo(log.toFile()))
                .run(LONG);
        try (var held = Files.newInputStream(fifo)) {
            assertThat(held.read()).isEqualTo(-1);
        }
        assertThat(log).hasContent("started\nlater\n");
    }

    @Test
    void aMissingProgramIsReportedWithoutItsArguments() {
        assertThatThrownBy(() -> Programs.command("/no/such/program", "secret").run(LONG))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("/no/such/program")
                .hasMessageNotContaining("secret");
    }

    @Test
    void findsOnlyExecutablesInAbsoluteDirectories() throws Exception {
        Files.createFile(directory.resolve("sh"));
        var directories = Programs.directories(":.:" + directory + ":/bin");
        assertThat(directories).containsExactly(directory, Path.of("/bin"));
        assertThat(Programs.find("sh", directories)).contains(Path.of("/bin/sh"));
        assertThat(Programs.find("no-such-program", directories)).isEmpty();
    }

    @Test
    void aDependentProgramEndsWithThePipeToItsParent() throws Exception {
        assertThat(Programs.command("sh", "-c", "cat; exit 3").startDependent().waitFor())
                .isEqualTo(3);
        var process = Programs.command("tail", "-f", "/dev/null").asWorkload().startDependent();
        try {
            process.getOutputStream().close();
            assertThat(process.onExit().get(1, TimeUnit.MINUTES).exitValue()).isEqualTo(137);
        } finally {
            process.destroyForcibly();
        }
    }
}
