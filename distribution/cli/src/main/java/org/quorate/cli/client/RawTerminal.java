package org.quorate.cli.client;

import java.io.IOError;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.function.Consumer;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.ControlChar;
import org.jline.terminal.Attributes.InputFlag;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Attributes.OutputFlag;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/**
 * The terminal of this process in raw mode; the peer does the line editing. JLine restores the previous settings on close and at JVM
 * shutdown.
 */
public final class RawTerminal implements AutoCloseable {
    private final Terminal terminal;

    private RawTerminal(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The size in characters; 0 if unknown. */
    record Window(int columns, int rows) {}

    /** Puts the terminal into raw mode. JLine must be on the class path. */
    public static RawTerminal enter() throws IOException {
        try {
            // The FFM provider resets the line speed to 0, which hangs up a serial console.
            // Only the node interprets $TERM. A built-in type avoids running infocmp, and allows raw mode with
            // TERM=dumb.
            var terminal = TerminalBuilder.builder()
                    .system(true)
                    .provider("exec")
                    .type("ansi")
                    .dumb(false)
                    .nativeSignals(false)
                    .build();
            terminal.setAttributes(raw(terminal.getAttributes()));
            return new RawTerminal(terminal);
        } catch (IllegalStateException | IOError e) {
            throw new IOException(
                    "cannot put the terminal into raw mode; use piped input, or -c COMMAND for the shell", e);
        }
    }

    /** Unlike {@link Terminal#enterRawMode()}, reads block, and output is not processed a second time. */
    private static Attributes raw(Attributes current) {
        var raw = new Attributes(current);
        raw.setLocalFlags(EnumSet.of(LocalFlag.ICANON, LocalFlag.ECHO, LocalFlag.IEXTEN, LocalFlag.ISIG), false);
        raw.setInputFlags(
                EnumSet.of(
                        InputFlag.IXON,
                        InputFlag.ICRNL,
                        InputFlag.INLCR,
                        InputFlag.IGNCR,
                        InputFlag.ISTRIP,
                        InputFlag.BRKINT),
                false);
        raw.setOutputFlag(OutputFlag.OPOST, false);
        raw.setControlChar(ControlChar.VMIN, 1);
        raw.setControlChar(ControlChar.VTIME, 0);
        return raw;
    }

    String type() {
        return Optional.ofNullable(System.getenv("TERM")).orElse("dumb");
    }

    Window window() {
        var size = terminal.getSize();
        return new Window(size.getColumns(), size.getRows());
    }

    /** Calls the listener on a signal thread after each change of the size. */
    void onResize(Consumer<Window> listener) {
        terminal.handle(Terminal.Signal.WINCH, _ -> listener.accept(window()));
    }

    @Override
    public void close() throws IOException {
        terminal.close();
    }
}
