package org.quorate.shell.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.util.List;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.containment.PluginOrigin;
import org.quorate.shell.guard.CommandService;
import org.quorate.shell.guard.GuardedCommand;

/** Arguments reach a command that parses its own command line as the text that the user gave. */
class ProgramCallsTest {
    private final ThreadIOImpl threadIO = new ThreadIOImpl();
    private final CommandProcessorImpl processor = new CommandProcessorImpl(threadIO);

    /** A command that parses its own arguments. */
    public static final class Echo {
        /** Returns the arguments. */
        public List<String> echo(String[] arguments) {
            return List.of(arguments);
        }
    }

    @BeforeEach
    void start() {
        threadIO.start();
        var echo = new Echo();
        var service = new CommandService(PluginOrigin.of(echo), new CommandProxy(echo, ""));
        processor.addCommand(
                "test", new GuardedCommand("test", "echo", new CommandProxy(echo, "echo"), service), "echo");
        processor.addCommand("quorate", new ProgramCalls(), "__call");
    }

    @AfterEach
    void stop() {
        processor.stop();
        threadIO.stop();
    }

    private Object execute(String statement) throws Exception {
        try (var session = processor.createSession(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream())) {
            return session.execute(statement);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "*", "007", "null", "a b+c", "it's \"$x\"; (exit) [1] {a,b} \\", "100%\n\u00e4", "--a=b"})
    void anEncodedArgumentStaysText(String text) throws Exception {
        assertThat(execute("quorate:__call test:echo '" + URLEncoder.encode(text, UTF_8) + "'"))
                .isEqualTo(List.of(text));
    }

    @Test
    void anUnquotedArgumentIsNotReadAsANumber() throws Exception {
        assertThat(execute("test:echo 007 1d 1.50 null")).isEqualTo(List.of("007", "1d", "1.50", "null"));
    }

    @Test
    void aCommandNeedsNoArgumentsButMustExist() throws Exception {
        assertThat(execute("quorate:__call test:echo")).isEqualTo(List.of());
        assertThatThrownBy(() -> execute("quorate:__call qm:list"))
                .hasMessageStartingWith("command not found: qm list");
    }
}
