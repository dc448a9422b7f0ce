package org.quorate.shell.server;

import java.io.IOError;
import java.util.Locale;
import java.util.Set;
import org.apache.felix.service.command.Job;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.quorate.shell.command.Operator;

/** The operator at a prompt. Any answer but yes, the end of the input and Ctrl-C count as no. */
record TerminalOperator(Terminal terminal) implements Operator {
    private static final Set<String> YES = Set.of("yes", "y");

    @Override
    public void warn(String line) {
        terminal.writer().println(line);
        terminal.flush();
    }

    @Override
    public boolean confirm(String question) {
        for (var job = Job.Utils.current(); job != null; job = job.parent()) {
            if (job.status() == Job.Status.Background) {
                warn("A background job cannot ask for confirmation; run the command in the foreground.");
                return false;
            }
        }
        try {
            var answer = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                    .build()
                    .readLine(question + " (yes/no) ");
            return YES.contains(answer.strip().toLowerCase(Locale.ROOT));
        } catch (UserInterruptException | EndOfFileException | IOError _) {
            return false;
        }
    }
}
