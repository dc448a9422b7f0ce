package org.quorate.shell.command;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.operations.OperationIndex;
import org.quorate.spi.command.CommandFailedException;

/** Runs a command for a program such as {@code qm}. The arguments arrive URL-encoded, because Gogo's quotes cannot carry every text. */
@Component(service = ProgramCalls.class)
@GogoCommand(scope = "quorate", function = "__call")
public final class ProgramCalls {
    /** Returns the result of the command, which is audited as if it had been typed. */
    public @Nullable Object __call(CommandSession session, String command, String[] encoded) throws Exception {
        if (!(session.get(command) instanceof Function function)) {
            throw new CommandFailedException(OperationIndex.INSTALLED
                    .absence(command)
                    .orElse("command not found: " + command.replace(':', ' ') + "; see 'quorate help'"));
        }
        var arguments = new ArrayList<Object>();
        for (var argument : encoded) {
            arguments.add(URLDecoder.decode(argument, StandardCharsets.UTF_8));
        }
        return function.execute(session, arguments);
    }
}
