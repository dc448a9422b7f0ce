package org.quorate.shell.guard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.List;
import org.apache.felix.gogo.jline.Builtin;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.junit.jupiter.api.Test;
import org.quorate.containment.PluginOrigin;
import org.quorate.shell.names.ShortNameBuiltin;
import org.quorate.shell.names.ShortNameSession;

class GuardedCommandsTest {
    /** A command service. */
    public static final class Greeter {
        /** Returns a greeting. */
        public String greet(String name) {
            return "hello " + name;
        }
    }

    @Test
    void typeResolvesAShortNameLikeTheShell() throws Exception {
        var threadIO = new ThreadIOImpl();
        var processor = new CommandProcessorImpl(threadIO);
        for (var scope : List.of("rest", "ssh")) {
            var server = new Server(scope);
            var service = new CommandService(PluginOrigin.of(server), new CommandProxy(server, ""));
            processor.addCommand(
                    scope, GuardedCommands.of(scope, "port", new CommandProxy(server, "port"), service), "port");
        }
        processor.addCommand("gogo", new ShortNameBuiltin(), "type");
        var output = new ByteArrayOutputStream();
        threadIO.start();
        try (var session = new ShortNameSession(processor, InputStream.nullInputStream(), output, output)) {
            assertThat(session.execute("type port")).isEqualTo(true);
            assertThat(output.toString(UTF_8)).isEqualTo("port is String rest:port()\n");
            assertThat(session.get("*:port")).isSameAs(session.get("rest:port"));
        } finally {
            processor.stop();
            threadIO.stop();
        }
    }

    /** A command service whose command has the same name in several scopes. */
    public record Server(String port) {}

    @Test
    void typeFindsAGuardedCommand() throws Exception {
        var threadIO = new ThreadIOImpl();
        var processor = new CommandProcessorImpl(threadIO);
        var greeter = new Greeter();
        var service = new CommandService(PluginOrigin.of(greeter), new CommandProxy(greeter, ""));
        processor.addCommand(
                "test", GuardedCommands.of("test", "greet", new CommandProxy(greeter, "greet"), service), "greet");
        processor.addCommand("gogo", new Builtin(), "type");
        var output = new ByteArrayOutputStream();
        threadIO.start();
        try (var session = processor.createSession(InputStream.nullInputStream(), output, output)) {
            assertThat(session.execute("type greet")).isEqualTo(true);
            assertThat(output.toString(UTF_8)).contains("greet is String test:greet(String)");
            assertThat(session.execute("type missing")).isEqualTo(false);
        } finally {
            processor.stop();
            threadIO.stop();
        }
    }
}
