package org.quorate.rest.terminal;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Arrays;
import org.quorate.terminal.TerminalChannel;

/** The Unix socket of a guest's serial port. */
record SerialPort(SocketChannel socket) implements TerminalChannel {
    private static final int READ_BYTES = 8192;

    /** Connects without waiting, because the emulator accepts no connection while it serves another. */
    static SerialPort connect(Path path) throws IOException {
        var socket = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            socket.configureBlocking(false);
            if (!socket.connect(UnixDomainSocketAddress.of(path))) {
                throw new IOException("the port is busy");
            }
            socket.configureBlocking(true);
            return new SerialPort(socket);
        } catch (IOException e) {
            socket.close();
            throw new IOException(e.getMessage() + "; check that no 'qm terminal' is connected to it", e);
        }
    }

    @Override
    public byte[] read() throws IOException {
        var buffer = ByteBuffer.allocate(READ_BYTES);
        int count = socket.read(buffer);
        return Arrays.copyOf(buffer.array(), Math.max(0, count));
    }

    @Override
    public void write(byte[] input) throws IOException {
        var buffer = ByteBuffer.wrap(input);
        while (buffer.hasRemaining()) {
            socket.write(buffer);
        }
    }

    @Override
    public void resize(int columns, int rows) {
        // A serial line cannot carry a window size.
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
