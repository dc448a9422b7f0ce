package org.quorate.shell.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.util.Optional;
import java.util.Set;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.service.command.CommandSession;
import org.quorate.shell.command.Operator;
import org.quorate.shell.language.Rewriter;
import org.quorate.shell.result.ExitCodes;
import org.quorate.shell.wire.ClientTrait;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.InputMode;
import org.quorate.spi.command.CommandFailedException;

/** One command for a script: plain output, an exit code, failures in one line. */
final class CommandRun {
    private static final int INPUT_BUFFER_BYTES = 64 * 1024;

    private final FrameChannel channel;
    private final NodeSession.Factory sessions;

    CommandRun(FrameChannel channel, NodeSession.Factory sessions) {
        this.channel = channel;
        this.sessions = sessions;
    }

    int run(Hello hello, Set<ClientTrait> traits, InputMode mode) {
        PrintStream out = FrameOutput.printer(channel, FrameType.STDOUT);
        PrintStream err = FrameOutput.printer(channel, FrameType.STDERR);
        var input = new PipedOutputStream();
        try (var received = new PipedInputStream(input, INPUT_BUFFER_BYTES);
                InputStream in = mode == InputMode.AT_ONCE ? received : new RequestedInput(received, channel);
                NodeSession session = sessions.open(hello, traits, in, out, err)) {
            if (hello.columns() > 0) {
                session.screen(Screen.of(hello, traits, hello::columns));
            }
            session.put(
                    Operator.VARIABLE,
                    new ScriptOperator(err, Optional.of(in).filter(_ -> mode == InputMode.TERMINAL)));
            Thread.ofVirtual().name("shell-input").start(() -> pump(session, input));
            int code = ExitCodes.OK;
            for (String statement : Script.statements(Rewriter.rewrite(hello.command()))) {
                Object result = session.execute(new Parser(statement).program());
                session.print(result, out, err, true);
                code = ExitCodes.of(result);
            }
            return code;
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) { // of the command, not of the shell
            err.println(Failure.report(e));
            return e instanceof CommandFailedException failed ? failed.exitCode() : ExitCodes.FAILED;
        } finally {
            out.flush();
            err.flush();
        }
    }

    /** Until the client is gone, which expires the session: what runs in it is interrupted, and nothing more begins. */
    private void pump(CommandSession session, PipedOutputStream input) {
        try (input;
                session) { // the session closes first, so that a command cannot take this for the end of its input
            for (Optional<Frame> frame = channel.read(); frame.isPresent(); frame = channel.read()) {
                if (frame.get().type() == FrameType.STDIN) { // else a window without a prompt
                    feed(input, frame.get().payload());
                }
            }
        } catch (IOException _) {
            // the conversation is over
        }
    }

    private static void feed(PipedOutputStream input, byte[] bytes) {
        try {
            if (bytes.length == 0) {
                input.close();
            } else {
                input.write(bytes);
                input.flush();
            }
        } catch (IOException _) {
            // no command reads it any more
        }
    }
}
