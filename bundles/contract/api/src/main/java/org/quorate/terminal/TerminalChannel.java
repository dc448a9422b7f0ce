package org.quorate.terminal;

import java.io.Closeable;
import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * The connection from a raw terminal to a program or a serial port. One thread reads, and one thread writes and resizes. Any thread may
 * close the channel, which ends the program and unblocks the other two.
 */
@ConsumerType
public interface TerminalChannel extends Closeable {
    /** The terminal type that programs receive in {@code TERM}. */
    String TERM = "xterm-256color";

    /** Waits for output. Returns no bytes at its end. A character may be split between two results. */
    byte[] read() throws IOException;

    /** Sends input, and blocks while the other side does not read. */
    void write(byte[] input) throws IOException;

    /** Reports a new size of the terminal, in characters. */
    void resize(int columns, int rows) throws IOException;
}
