package org.quorate.shell.server;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.quorate.input.LimitedInput;
import org.quorate.shell.command.Operator;

/** The operator of a session without a prompt, who is asked only if the client has a terminal. */
record ScriptOperator(PrintStream errors, Optional<InputStream> terminal) implements Operator {
    @Override
    public void warn(String line) {
        errors.println(line);
        errors.flush();
    }

    @Override
    public boolean confirm(String question) {
        if (terminal.isEmpty()) {
            return true;
        }
        errors.print(question + " (yes/no) ");
        errors.flush();
        try {
            var answer = new BufferedReader(
                            new InputStreamReader(new LimitedInput(terminal.get()), StandardCharsets.UTF_8))
                    .readLine();
            return answer != null && answer.strip().matches("(?i)y|yes");
        } catch (IOException _) {
            return false;
        }
    }
}
