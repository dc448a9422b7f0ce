package org.quorate.shell.server;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;

/** The standard input of a command, which the client sends only after the first read. */
final class RequestedInput extends FilterInputStream {
    private final FrameChannel channel;
    private final AtomicBoolean requested = new AtomicBoolean();

    RequestedInput(InputStream received, FrameChannel channel) {
        super(received);
        this.channel = channel;
    }

    @Override
    public int read() throws IOException {
        request();
        return super.read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        request();
        return super.read(bytes, offset, length);
    }

    private void request() throws IOException {
        if (!requested.getAndSet(true)) {
            channel.write(new Frame(FrameType.STDIN, new byte[0]));
        }
    }
}
