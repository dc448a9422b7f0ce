package org.quorate.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.client.CommandClient.Answer;
import org.quorate.launcher.StartException;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.InputMode;

class CommandClientTest extends PvecmCatalog {
    @TempDir
    Path home;

    @Test
    void atATerminalTheNodeMayAsk() throws Exception {
        System.setProperty("quorate.terminal", "true");
        try (var server = listen()) {
            var hello = CompletableFuture.supplyAsync(() -> serve(server, true));
            CommandClient.runWithInput(home, "quorum:expected 1", InputStream.nullInputStream());
            assertThat(InputMode.of(hello.get())).isEqualTo(InputMode.TERMINAL);

            hello = CompletableFuture.supplyAsync(() -> serve(server, true));
            CommandClient.runWithoutInput(home, "pvecm:expected 1", true);
            assertThat(InputMode.of(hello.get())).isEqualTo(InputMode.TERMINAL);
        } finally {
            System.clearProperty("quorate.terminal");
        }
    }

    @Test
    void theAnswerIsWhatTheNodeWroteAndItsExitCode() throws Exception {
        try (var server = listen()) {
            var hello = CompletableFuture.supplyAsync(() -> serve(server, true));
            assertThat(CommandClient.ask(home, "ring:status")).isEqualTo(new Answer(2, "out\n", "err\n"));
            assertThat(Hello.of(hello.get()))
                    .isEqualTo(Hello.command("ring:status").bySystemUser());
        }
    }

    @Test
    void aNodeThatEndsInBetweenIsAFailure() throws Exception {
        try (var server = listen()) {
            var hello = CompletableFuture.supplyAsync(() -> serve(server, false));
            assertThatThrownBy(() -> CommandClient.ask(home, "ring:status"))
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining("did not complete the command");
            hello.get();
        }
    }

    @Test
    void whereNoNodeRunsTheNextStepIsNamed() throws IOException {
        assertThatThrownBy(() -> CommandClient.ask(home, "ring:status"))
                .hasMessageContaining("no node runs in " + home)
                .hasMessageContaining("quorate node --home");
        assertThatThrownBy(() -> CommandClient.ask(home.resolve("no"), "ring:status"))
                .hasMessageContaining("does not exist");
        writePid();
        assertThatThrownBy(() -> NodeSocket.connect(home, Duration.ZERO)).hasMessageContaining("starting or stopping");
    }

    @Test
    void aNodeThatIsStartingIsWaitedFor() throws Exception {
        writePid();
        var answer = new FutureTask<>(() -> CommandClient.ask(home, "ring:status"));
        var client = Thread.ofPlatform().start(answer);
        while (client.getState() != Thread.State.TIMED_WAITING) { // it has looked, and nobody answered
            assertThat(answer.isDone()).as("it has given up").isFalse();
            Thread.onSpinWait();
        }
        try (var server = listen()) {
            serve(server, true);
            assertThat(answer.get()).isEqualTo(new Answer(2, "out\n", "err\n"));
        }
    }

    /** As if this process were the node. */
    private void writePid() throws IOException {
        Files.createDirectory(home.resolve("run"));
        Files.writeString(
                home.resolve("run/quorate.pid"), ProcessHandle.current().pid() + "\n");
    }

    @Test
    void whateverPvecmCannotDoIsOneBecauseTwoMeansNotQuorate() throws StartException {
        assertThat(PvecmProgram.run(List.of("--home", home.toString()))).isEqualTo(1); // and says what it could
        for (String[] words : new String[][] {{"staus"}, {"expected"}, {"expected", "0"}, {"--hom", "x", "nodes"}}) {
            var all = new java.util.ArrayList<>(List.of("--home", home.toString()));
            all.addAll(List.of(words));
            assertThatThrownBy(() -> PvecmProgram.run(all))
                    .isInstanceOfSatisfying(
                            StartException.class, e -> assertThat(e.exitCode()).isEqualTo(1));
        }
    }

    private ServerSocketChannel listen() throws IOException {
        Files.createDirectories(home.resolve("run"));
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(home.resolve("run/shell.sock")));
    }

    private static Frame serve(ServerSocketChannel server, boolean toTheEnd) {
        try (var channel = new FrameChannel(server.accept())) {
            var hello = channel.read().orElseThrow();
            channel.write(new Frame(FrameType.STDOUT, "out\n".getBytes(UTF_8)));
            channel.write(new Frame(FrameType.STDERR, "err\n".getBytes(UTF_8)));
            if (toTheEnd) {
                channel.write(Frame.exit(2));
            }
            return hello;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
