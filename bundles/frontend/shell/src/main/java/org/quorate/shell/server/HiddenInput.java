package org.quorate.shell.server;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/** One line from a terminal, read without echo on first use. The prompt loop turns the echo on again. */
final class HiddenInput extends InputStream {
    private static final int END_OF_INPUT = 0x04;
    private static final int ERASE_LINE = 0x15;
    private static final int DELETE = 0x7f;

    private final Terminal terminal;
    private final InputStream input;
    private final String prompt;
    private @Nullable InputStream line;

    HiddenInput(Terminal terminal, InputStream input, String prompt) {
        this.terminal = terminal;
        this.input = input;
        this.prompt = prompt;
    }

    @Override
    public int read() throws IOException {
        return line().read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return line().read(bytes, offset, length);
    }

    private InputStream line() throws IOException {
        if (line == null) {
            terminal.echo(false);
            terminal.writer().print(prompt);
            terminal.flush();
            line = new ByteArrayInputStream(readLine());
            terminal.writer().println();
            terminal.flush();
        }
        return line;
    }

    private byte[] readLine() throws IOException {
        var bytes = new ByteArrayOutputStream();
        while (true) {
            int key = input.read();
            switch (key) {
                case '\n', '\r' -> {
                    bytes.write('\n');
                    return bytes.toByteArray();
                }
                case -1, END_OF_INPUT -> throw new InterruptedIOException("the input ended");
                case ERASE_LINE -> bytes.reset();
                case '\b', DELETE -> {
                    var text = bytes.toString(StandardCharsets.UTF_8);
                    bytes.reset();
                    bytes.writeBytes(text.replaceFirst("(?s).\\z", "").getBytes(StandardCharsets.UTF_8));
                }
                default -> bytes.write(key);
            }
        }
    }
}
