package org.quorate.shell.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.regex.Pattern;

/** The standard streams of a session as a channel. Unlike the JDK's adapters, it stays open when a command is interrupted. */
record SessionChannels(InputStream in, OutputStream out) implements ByteChannel {
    /** How Gogo starts the message of a command that fails in the middle of a pipeline. */
    private static final Pattern PIPE_FAILURE = Pattern.compile("gogo: CommandFailedException: ");

    @Override
    public int read(ByteBuffer target) throws IOException {
        var bytes = new byte[target.remaining()];
        int length = in.read(bytes);
        target.put(bytes, 0, Math.max(length, 0));
        return length;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        var bytes = new byte[source.remaining()];
        source.get(bytes);
        var failure = PIPE_FAILURE.matcher(new String(
                bytes, 0, Math.min(bytes.length, PIPE_FAILURE.pattern().length()), ISO_8859_1));
        int start = failure.matches() ? failure.end() : 0;
        out.write(bytes, start, bytes.length - start);
        out.flush();
        return bytes.length;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {
        // the streams belong to the session
    }
}
