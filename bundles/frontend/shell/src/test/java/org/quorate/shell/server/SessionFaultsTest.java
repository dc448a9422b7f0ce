package org.quorate.shell.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.shell.FaultyPlugin;
import com.example.shell.FaultyPlugin.Bug;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.logging.Logger;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.apache.felix.service.command.CommandSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.node.NodeHome;
import org.quorate.shell.guard.CommandService;
import org.quorate.shell.guard.GuardedCommand;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.ShellSocket;
import org.quorate.threads.Supervised;

/** A session stays usable after mistakes of the user and faults of plugins. */
@Timeout(60)
@Tag("slow")
class SessionFaultsTest {
    private static final String CTRL_C = "\u0003";
    private static final String PROMPT = "quorate@n1> ";
    private static final String PLUGIN = FaultyPlugin.class.getName();

    private final ThreadIOImpl threadIO = new ThreadIOImpl();
    private final CommandProcessorImpl processor = new CommandProcessorImpl(threadIO);
    private final Logger faultLog = Logger.getLogger(PluginFaults.class.getName());
    private final Semaphore faults = new Semaphore(0);
    private NodeHome home;
    private ShellServer server;

    @TempDir
    Path directory;

    /** Built-in commands. */
    public static final class Commands {
        /** Returns a text that the echo of the command line does not contain. */
        public String greet(String name) {
            return "hello " + name;
        }

        /** Prints a line and waits for input. */
        public int progress() throws IOException {
            System.out.println("step 1");
            return System.in.read();
        }

        /** Returns the length of a secret. */
        public String passwd(CommandSession session, String user) throws IOException {
            return "length "
                    + new BufferedReader(new InputStreamReader(session.getKeyboard(), UTF_8))
                            .readLine()
                            .length();
        }

        /** Completes a number. */
        public List<String> __number(String[] before) {
            return List.of("4711");
        }
    }

    @BeforeEach
    void start() throws IOException {
        PluginFaults.clear(PLUGIN);
        faultLog.setFilter(_ -> {
            faults.release();
            return false;
        });
        threadIO.start();
        add(new Commands(), "greet", "progress", "passwd", "__number");
        home = new NodeHome(directory, directory.resolve("corosync.conf"), Optional.of("n1"), Optional.empty());
        Files.writeString(Files.createDirectories(home.etc()).resolve("gosh_profile"), "");
        server = new ShellServer(home, processor);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        processor.stop();
        threadIO.stop();
        faultLog.setFilter(null);
    }

    private void add(Object target, String... functions) {
        var service = new CommandService(PluginOrigin.of(target), new CommandProxy(target, ""));
        for (var function : functions) {
            processor.addCommand(
                    "test",
                    new GuardedCommand("test", function, new CommandProxy(target, function), service),
                    function);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultyCommandIsRecordedAndThePromptContinues(Bug bug) throws Exception {
        try (var plugin = new FaultyPlugin(bug);
                var client = prompt()) {
            add(plugin, "faulty");
            client.type("faulty\n");
            plugin.awaitCall();
            client.type(bug == Bug.BLOCK ? CTRL_C : "");
            assertThat(client.greet()).doesNotContain("Exception", "NoClassDefFoundError");
            faults.acquire();
            assertThat(PluginFaults.last(PLUGIN).orElseThrow().description()).contains("command test:faulty");
        }
    }

    @Test
    void aCommandThatOutlivesItsClientIsRecorded() throws Exception {
        try (var plugin = new FaultyPlugin(Bug.BLOCK)) {
            add(plugin, "faulty");
            try (var _ = new Client(Hello.command("faulty"))) {
                plugin.awaitCall();
            }
            faults.acquire();
            assertThat(PluginFaults.last(PLUGIN).orElseThrow().description()).contains("did not return");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultyConverterIsSkipped(Bug bug) throws Exception {
        try (var plugin = new FaultyPlugin(bug);
                var client = prompt()) {
            add(plugin, "add");
            processor.addConverter(plugin);
            server.converters = List.of(plugin);
            client.type("add 4000 --by 711\n");
            client.until("4711");
            // Null is how a converter declines.
            assertThat(PluginFaults.last(PLUGIN).isPresent()).isEqualTo(bug != Bug.NULL);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ERROR", "NULL"})
    void aResultThatCannotBePrintedFailsOnlyItsStatement(Bug bug) throws Exception {
        try (var plugin = new FaultyPlugin(bug);
                var client = prompt()) {
            add(plugin, "result");
            client.type("result\n");
            assertThat(client.greet()).contains("cannot print the result: plugin " + PLUGIN);
        }
    }

    @Test
    void wrongArgumentsPrintTheUsageAndSyntaxErrorsDoNotEndThePrompt() throws Exception {
        try (var plugin = new FaultyPlugin(Bug.NULL);
                var client = prompt()) {
            add(plugin, "add");
            client.type("add x\ngreet )\nadd | greet x\n");
            assertThat(client.greet())
                    .contains("usage: test:add [--by AMOUNT] NUMBER", "a number", "syntax error")
                    .doesNotContain("Exception", "coerce");
            assertThat(PluginFaults.last(PLUGIN)).isEmpty();
        }
    }

    @Test
    void optionsAndValuesAreCompleted() throws Exception {
        try (var plugin = new FaultyPlugin(Bug.NULL);
                var client = prompt()) {
            add(plugin, "add");
            client.type("add --\t2 \t\n");
            assertThat(client.until("4713")).doesNotContain("wrong arguments");
        }
    }

    @Test
    void ctrlCOnAPartlyTypedLineKeepsTheSession() throws Exception {
        try (var client = prompt()) {
            for (int i = 0; i < 30; i++) {
                client.type("greet " + "x".repeat(i) + CTRL_C);
                client.until(PROMPT);
            }
            assertThat(client.greet()).doesNotContain("Exception");
        }
    }

    @Test
    void ctrlCInACommandThatReadsKeepsTheStreams() throws Exception {
        try (var client = prompt()) {
            for (int i = 0; i < 2; i++) {
                client.type("progress\n");
                client.until("step 1");
                client.type(CTRL_C);
                assertThat(client.until(PROMPT)).contains("interrupted");
            }
        }
    }

    @Test
    void aPasswordIsNotEchoed() throws Exception {
        try (var client = prompt()) {
            client.type("test:passwd root@pam\n");
            client.until("New password: ");
            client.type("hunter'2x\u007f\r");
            assertThat(client.until("length 8")).doesNotContain("hunter");

            client.type("test:passwd root@pam\n");
            client.until("New password: ");
            client.type("@@@@" + CTRL_C);
            assertThat(client.until(PROMPT) + client.greet()).doesNotContain("@@", "not found");
        }
    }

    @Test
    void outputReachesTheClientWhileTheCommandRuns() throws Exception {
        try (var client = new Client(Hello.command("progress"))) {
            assertThat(client.until("\n")).isEqualTo("step 1\n");
        }
    }

    @Test
    void aPromptRunsItsPendingInputAndEndsAtTheEndOfInput() throws Exception {
        try (var client = prompt()) {
            client.type("greet a\ngreet b\n");
            client.channel.write(new Frame(FrameType.STDIN, new byte[0]));
            client.until("hello b");
            var frame = client.channel.read().orElseThrow();
            while (frame.type() != FrameType.EXIT) {
                frame = client.channel.read().orElseThrow();
            }
            assertThat(frame.reader().getInt()).isZero();
        }
    }

    @Test
    void aDisconnectAtThePromptIsNotAnError() throws Exception {
        var errors = new CopyOnWriteArrayList<String>();
        var log = Logger.getLogger(Supervised.class.getName());
        log.setFilter(entry -> errors.add(entry.getMessage()));
        try {
            for (int i = 0; i < 5; i++) {
                try (var client = prompt()) {
                    client.type("greet x");
                    client.until("x");
                }
            }
            server.close(); // waits for the sessions
            assertThat(errors).isEmpty();
        } finally {
            log.setFilter(null);
        }
    }

    private Client prompt() throws IOException {
        var client = new Client(new Hello(true, "xterm", 200, 24, ""));
        client.until(PROMPT);
        return client;
    }

    private final class Client implements AutoCloseable {
        private final FrameChannel channel = ShellSocket.connect(home.run());

        Client(Hello hello) throws IOException {
            channel.write(hello.frame());
        }

        void type(String text) throws IOException {
            if (!text.isEmpty()) {
                channel.write(new Frame(FrameType.STDIN, text.getBytes(UTF_8)));
            }
        }

        /** Returns the output up to the frame that completes the text. */
        String until(String text) throws IOException {
            var shown = new StringBuilder();
            while (shown.indexOf(text) < 0) {
                var frame = channel.read().orElseThrow(() -> new AssertionError("the session ended after: " + shown));
                shown.append(new String(frame.payload(), UTF_8));
            }
            return shown.toString();
        }

        /** Shows that the prompt works, and returns the output until then. */
        String greet() throws IOException {
            type("greet you\n");
            return until("hello you");
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
