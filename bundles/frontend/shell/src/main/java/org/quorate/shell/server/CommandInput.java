package org.quorate.shell.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.function.BooleanSupplier;

/**
 * A terminal's input as commands read it. An interrupted command that is still running cannot take input from the next prompt. It could if
 * it waited inside JLine, which returns input that arrives together with the interrupt.
 */
final class CommandInput extends InputStream {
    private static final long POLL_MILLIS = 20;

    private final InputStream terminal;
    private final BooleanSupplier ended;

    CommandInput(InputStream terminal, BooleanSupplier ended) {
        this.terminal = terminal;
        this.ended = ended;
    }

    @Override
    public int read() throws IOException {
        awaitInput();
        return terminal.read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        awaitInput();
        return terminal.read(bytes, offset, length);
    }

    @Override
    public int available() throws IOException {
        return terminal.available();
    }

    private void awaitInput() throws IOException {
        try {
            while (terminal.available() == 0 && !ended.getAsBoolean()) {
                Thread.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the command was interrupted");
        }
    }
}
