package org.quorate.shell.server;

import java.io.IOException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeHome;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.ShellSocket;
import org.quorate.terminal.ShellPrompts;
import org.quorate.terminal.TerminalChannel;

/** Opens prompts for other bundles, as a client of the node's shell socket. */
@Component
public final class SocketPrompts implements ShellPrompts {
    private final NodeHome home;

    /** Creates the service. */
    @Activate
    public SocketPrompts(@Reference NodeHome home) {
        this.home = home;
    }

    @Override
    public TerminalChannel open(String user, int columns, int rows) throws IOException {
        var socket = ShellSocket.connect(home.run());
        try {
            socket.write(new Hello(true, TerminalChannel.TERM, columns, rows, "", user).frame());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        return new Channel(socket);
    }

    private record Channel(FrameChannel socket) implements TerminalChannel {
        @Override
        public byte[] read() throws IOException {
            while (true) {
                var frame = socket.read().filter(next -> next.type() != FrameType.EXIT);
                if (frame.isEmpty()) {
                    return new byte[0];
                }
                if (frame.get().payload().length > 0) {
                    return frame.get().payload();
                }
            }
        }

        @Override
        public void write(byte[] input) throws IOException {
            if (input.length > 0) { // an empty frame would end the input
                socket.write(new Frame(FrameType.STDIN, input));
            }
        }

        @Override
        public void resize(int columns, int rows) throws IOException {
            socket.write(Frame.window(columns, rows));
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
