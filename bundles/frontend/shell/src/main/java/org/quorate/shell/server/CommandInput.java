package org.quorate.shell.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import org.jline.utils.NonBlockingInputStream;

/** A terminal's input as commands read it. An interrupted command that is still running cannot take input from the next prompt. */
final class CommandInput extends InputStream {
    private final NonBlockingInputStream terminal;

    /** Takes the input of a terminal of JLine. */
    CommandInput(InputStream terminal) {
        this.terminal = (NonBlockingInputStream) terminal;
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

    /** JLine checks for an interrupt only while it waits. The check comes last, because the prompt returns after the interrupt. */
    private void awaitInput() throws IOException {
        terminal.peek(0);
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the command was interrupted");
        }
    }
}
