package org.quorate.cli.client;

import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.quorate.operations.terminal.TerminalStyle;
import org.quorate.operations.terminal.Values;
import org.quorate.shell.wire.ClientTrait;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.InputMode;

/** The terminal to which standard output goes. {@code bin/quorate} measures it. */
public final class OutputTerminal {
    private static final int MAX_COLUMNS = 9999;

    private OutputTerminal() {}

    /** Returns the width; 0 if the output goes to a pipe or a file. */
    static int columns() {
        return Math.clamp(Integer.getInteger("quorate.columns", 0), 0, MAX_COLUMNS);
    }

    /** Returns the style for a result that this process formats; empty if the output goes to a pipe or a file. */
    public static Optional<TerminalStyle> style() {
        boolean color = !type().isEmpty()
                && !type().startsWith("dumb")
                && !ClientTrait.of(System.getenv()).contains(ClientTrait.NO_COLOR);
        return columns() == 0
                ? Optional.empty()
                : Optional.of(
                        new TerminalStyle(columns(), color, Optional.of(new Values(Map.of(), ZoneId.systemDefault()))));
    }

    /** Returns the text of a result as it is to be printed. */
    public static String restyle(String text) {
        return style().map(style -> style.restyle(text)).orElse(text);
    }

    /** Returns the first frame of a command whose output is printed as it arrives. */
    static Frame hello(String statement, InputMode mode) {
        return ClientTrait.frame(
                new Hello(false, type(), columns(), 0, statement).bySystemUser(),
                mode,
                ClientTrait.of(System.getenv()));
    }

    private static String type() {
        return Objects.requireNonNullElse(System.getenv("TERM"), "dumb");
    }
}
