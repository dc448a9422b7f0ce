package org.quorate.shell.guard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import org.apache.felix.gogo.jline.Builtin;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.CommandProxy;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.junit.jupiter.api.Test;
import org.quorate.containment.PluginOrigin;

class GuardedCommandsTest {
    /** A command service. */
    public static final class Greeter {
        /** Returns a greeting. */
        public String greet(String name) {
            return "hello " + name;
        }
    }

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
