package org.quorate.shell.names;

import java.io.InputStream;
import java.io.OutputStream;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;

/** Creates the sessions in which Gogo's {@code watch} runs its command, so that a short name means the same there. */
public record ShortNameSessions(CommandProcessorImpl processor) implements CommandProcessor {
    @Override
    public CommandSession createSession(InputStream in, OutputStream out, OutputStream err) {
        return new ShortNameSession(processor, in, out, err);
    }

    @Override
    public CommandSession createSession(CommandSession parent) {
        return processor.createSession(parent);
    }
}
