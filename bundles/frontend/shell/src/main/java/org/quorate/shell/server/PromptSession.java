package org.quorate.shell.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.quorate.node.NodeHome;
import org.quorate.shell.result.ExitCodes;
import org.quorate.shell.wire.ClientTrait;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;

/**
 * A prompt on the terminal of a client: the client's end is raw, the line discipline (echo, interrupt, end of file) is
 * here.
 */
final class PromptSession {
    private static final Logger LOG = System.getLogger(PromptSession.class.getName());
    private static final Size USUAL = new Size(80, 24);

    private final FrameChannel channel;
    private final NodeSession.Factory sessions;
    private final String node;
    private final NodeHome home;

    PromptSession(FrameChannel channel, NodeSession.Factory sessions, NodeHome home, String node) {
        this.channel = channel;
        this.sessions = sessions;
        this.node = node;
        this.home = home;
    }

    int run(Hello hello, Set<ClientTrait> traits) throws IOException {
        try (var terminal = new ClientTerminal(hello.term(), channel);
                var session =
                        sessions.open(hello, traits, terminal.commandInput, terminal.output(), terminal.output())) {
            resize(terminal, hello.columns(), hello.rows());
            session.screen(Screen.of(hello, traits, terminal::getWidth));
            var prompt = new Prompt(session, terminal, terminal.commandInput, home, node);
            Thread.ofVirtual().name("shell-input").start(() -> pump(terminal, prompt, session));
            prompt.run();
            return ExitCodes.OK;
        }
    }

    /** A terminal whose input can end while its output continues. */
    private static final class ClientTerminal extends LineDisciplineTerminal {
        private volatile boolean ended;
        private final CommandInput commandInput = new CommandInput(input(), () -> ended);

        ClientTerminal(String type, FrameChannel channel) throws IOException {
            super("quorate", type, FrameOutput.buffered(channel, FrameType.STDOUT), UTF_8);
        }

        /** As a tty does, Ctrl-C discards the unread input, which can be part of a password. */
        @Override
        public void raise(Signal signal) {
            if (signal == Signal.INT) {
                try {
                    while (slaveInput.available() > 0 && slaveInput.read(1L) >= 0) {
                        // discarded
                    }
                } catch (IOException _) {
                    // the input has ended
                }
            }
            super.raise(signal);
        }

        /** Readers get the pending input, and then the end. */
        void endInput() throws IOException {
            ended = true;
            slaveInputPipe.close();
        }
    }

    /** Runs until the client disconnects, and then interrupts the commands of the session. */
    private void pump(ClientTerminal terminal, Prompt prompt, NodeSession session) {
        try {
            for (Optional<Frame> frame = channel.read(); frame.isPresent(); frame = channel.read()) {
                byte[] payload = frame.get().payload();
                if (frame.get().type() == FrameType.WINDOW && payload.length == 2 * Short.BYTES) {
                    ByteBuffer size = frame.get().reader();
                    resize(terminal, Short.toUnsignedInt(size.getShort()), Short.toUnsignedInt(size.getShort()));
                    terminal.raise(Terminal.Signal.WINCH);
                } else if (frame.get().type() == FrameType.STDIN && payload.length > 0) {
                    terminal.processInputBytes(payload);
                } else if (frame.get().type() == FrameType.STDIN) {
                    terminal.endInput();
                }
            }
        } catch (IOException _) {
            // the conversation was ended from this side
        }
        prompt.stop();
        session.close();
        try {
            terminal.endInput(); // ends the prompt, whose thread then closes the terminal
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "shell: cannot end the input of a terminal: {0}", e.getMessage());
        }
    }

    /** A client that does not know its size says 0. */
    private static void resize(Terminal terminal, int columns, int rows) {
        terminal.setSize(new Size(columns > 0 ? columns : USUAL.getColumns(), rows > 0 ? rows : USUAL.getRows()));
    }
}
