package org.quorate.shell.server;

import java.io.PrintStream;
import org.quorate.shell.command.Operator;

/** The operator of a session without a terminal, which is never asked. */
record ScriptOperator(PrintStream errors) implements Operator {
    @Override
    public void warn(String line) {
        errors.println(line);
        errors.flush();
    }

    @Override
    public boolean confirm(String question) {
        return true;
    }
}
