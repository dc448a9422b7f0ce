package org.quorate.cli.client;

import java.util.Objects;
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
